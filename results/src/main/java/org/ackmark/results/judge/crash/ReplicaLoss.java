package org.ackmark.results.judge.crash;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Labelled;

/**
 * What a log or a store lost when some of its replicas failed at once. It is measured with the
 * production code on simulated disks. Immutable.
 *
 * @param log the log under test, or under the store
 * @param alone whether that is a plain log, which is other code than a single replica
 * @param failing the indexes of the replicas that failed, ascending; 0 is the leader
 * @param fate what happened to those replicas
 * @param runs the independent runs that the cuts come from
 * @param cuts how often the failure was tried
 * @param cutsLosing how many of them lost an acknowledged write
 * @param lostRecords the acknowledged writes that a cut lost, which reflects the size of the
 *     simulation; absent for the stores of older runs, as are the next two
 * @param leaderStarts whether enough replicas remained to start a leader. If not, the log stops,
 *     and a write counts as lost if none of the remaining replicas has it
 * @param promised whether the log guarantees that this failure loses nothing. If not, a result
 *     without loss is due to chance
 * @param bounded whether the log limits this loss in time and bytes, and both limits were tested
 * @param violation how the guarantee was broken; absent if it was not
 * @param coverage what the log did before the cuts; absent before schema 1.6
 */
@RecordBuilder
public record ReplicaLoss(
    Log log,
    boolean alone,
    List<Integer> failing,
    Fate fate,
    int runs,
    int cuts,
    int cutsLosing,
    Spread lostRecords,
    Boolean leaderStarts,
    Boolean promised,
    boolean bounded,
    String violation,
    Coverage coverage)
    implements ReplicaLossBuilder.With {

  /**
   * The cuts that confirm a guarantee. Fewer suffice than for random crash states, because each is
   * a worst case: it drops all that a disk may drop.
   */
  public static final int MIN_CUTS = 12;

  /**
   * A replicated log, wherever its replicas are.
   *
   * @param variant the label of each replica's log in the run
   * @param replicas N
   * @param writeQuorum W
   * @param level the level of the W copies, such as {@code SYNCED}
   */
  public record Log(String variant, int replicas, int writeQuorum, String level) {
    public Log {
      Checks.text("variant", variant);
      Checks.between("writeQuorum", writeQuorum, 1, replicas);
      Checks.text("level", level);
    }
  }

  /** What a column of losses is about. */
  public enum Failure {
    PROCESS,
    POWER,
    MACHINE
  }

  /** What happens to the replicas that fail. */
  public enum Fate implements Labelled {
    /** They stay down, and the others continue without them. */
    AWAY,

    /**
     * They restart without their unsynced data. The new leader reaches only the minimum number of
     * replicas, and those that know least.
     */
    BACK,

    /** They stay down in half of the cuts, and restart in the others. */
    AWAY_OR_BACK,

    /** Their processes are killed, and restart with all that they had written. */
    KILLED;

    public boolean mayStayAway() {
      return this == AWAY || this == AWAY_OR_BACK;
    }
  }

  public ReplicaLoss {
    Checks.present("log", log);
    failing = Checks.present("failing", failing).stream().sorted().distinct().toList();
    Checks.atLeast(1, "failing.size", failing.size());
    failing.forEach(replica -> Checks.between("failing", replica, 0, log.replicas() - 1));
    Checks.present("fate", fate);
    Checks.between("runs", runs, 1, cuts);
    Checks.between("cutsLosing", cutsLosing, 0, cuts);
  }

  public Failure failure() {
    return switch (fate) {
      case KILLED -> Failure.PROCESS;
      case BACK -> Failure.POWER;
      case AWAY, AWAY_OR_BACK -> Failure.MACHINE;
    };
  }

  /** Returns whether any cut lost an acknowledged write. */
  public boolean lost() {
    return cutsLosing > 0;
  }

  public boolean broken() {
    return violation != null;
  }

  /** Returns whether the guarantee held in enough cuts to rely on it. */
  public boolean confirmed() {
    return !broken() && cuts >= MIN_CUTS;
  }
}
