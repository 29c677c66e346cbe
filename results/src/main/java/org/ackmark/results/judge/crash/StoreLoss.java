package org.ackmark.results.judge.crash;

import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Labelled;

/**
 * Whether a store on simulated disks kept its acknowledged puts in one kind of failure. It has no
 * amounts, because they would only reflect the size of the simulation. Immutable.
 *
 * @param log the log under the store
 * @param alone whether that is a plain log, which is other code than a single replica
 * @param bounded whether the log limits this loss in time and bytes; both limits were then tested
 * @param runs the independent runs that the crashes come from
 * @param crashes how often the store was reopened and read
 * @param crashesLosing how many of them lost an acknowledged put
 * @param violation how the store broke its guarantee; absent if it did not
 * @param coverage what the store did in these runs, with the sizes of its values; may be absent
 * @param machines for {@code MACHINE}: so many, with the leader, stayed away in half of the crashes
 *     and rebooted in the others; absent if only the leader stayed away
 */
public record StoreLoss(
    ReplicaLoss.Log log,
    boolean alone,
    Failure failure,
    boolean bounded,
    int runs,
    int crashes,
    int crashesLosing,
    String violation,
    Coverage coverage,
    Integer machines) {

  /**
   * The crashes that confirm a guarantee. Fewer suffice than for random crash states, because each
   * is a worst case: it drops all that a disk may drop.
   */
  public static final int MIN_CRASHES = 12;

  /** What happens to the store. */
  public enum Failure implements Labelled {
    /** The processes of all replicas are killed at once. */
    PROCESS,

    /** All machines lose power at once, and come back. */
    POWER,

    /** The leader's machine and its disk are lost for good; see also {@code machines}. */
    MACHINE
  }

  public StoreLoss {
    Checks.present("log", log);
    Checks.present("failure", failure);
    Checks.between("runs", runs, 1, crashes);
    Checks.between("crashesLosing", crashesLosing, 0, crashes);
  }

  public boolean broken() {
    return violation != null;
  }
}
