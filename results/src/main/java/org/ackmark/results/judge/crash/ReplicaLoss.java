package org.ackmark.results.judge.crash;

import java.util.List;
import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Labelled;

/**
 * The data loss of a replicated log when some replicas lose power simultaneously. It is measured
 * with the real log implementation on simulated disks. Immutable.
 *
 * @param log the log under test
 * @param failing the indexes of the replicas that lost power, ascending; 0 is the leader
 * @param fate whether those replicas restarted
 * @param cuts how many power cuts were tried
 * @param cutsLosing how many of them lost an acknowledged record
 * @param lostRecords the acknowledged records that a cut lost
 * @param leaderStarts whether enough replicas remained to start a leader. If not, the log stops,
 *     and a record counts as lost if none of the remaining replicas has it
 * @param promised whether the log guarantees that this failure loses nothing. If not, a result
 *     without loss is due to chance
 * @param coverage what the log did before the cuts; absent before schema 1.6
 */
public record ReplicaLoss(
    Log log,
    List<Integer> failing,
    Fate fate,
    int cuts,
    int cutsLosing,
    Spread lostRecords,
    boolean leaderStarts,
    boolean promised,
    Coverage coverage) {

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

  /** Whether the replicas that lost power restart. */
  public enum Fate implements Labelled {
    /** The replicas stay down, and the others continue without them. */
    AWAY,

    /**
     * The replicas restart without their unsynced data and take part in the next leader start. The
     * new leader reaches only the minimum number of replicas, made up by the surviving replicas
     * that lag most.
     */
    BACK
  }

  public ReplicaLoss {
    Checks.present("log", log);
    failing = Checks.present("failing", failing).stream().sorted().distinct().toList();
    Checks.atLeast(1, "failing.size", failing.size());
    failing.forEach(replica -> Checks.between("failing", replica, 0, log.replicas() - 1));
    Checks.present("fate", fate);
    Checks.atLeast(1, "cuts", cuts);
    Checks.between("cutsLosing", cutsLosing, 0, cuts);
    Checks.present("lostRecords", lostRecords);
  }

  /** Returns whether any cut lost an acknowledged record. */
  public boolean lost() {
    return cutsLosing > 0;
  }

  /** Returns whether the log lost records although it guarantees not to. */
  public boolean broken() {
    return promised && lost();
  }
}
