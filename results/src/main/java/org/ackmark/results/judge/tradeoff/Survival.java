package org.ackmark.results.judge.tradeoff;

import java.util.Comparator;
import java.util.List;

/**
 * What one log, alone or replicated, loses in each kind of failure. Immutable.
 *
 * @param processCrash the processes of all replicas are killed at once
 * @param powerLoss all machines lose power at once, and come back
 * @param machineLoss the leader's machine and its disk are lost for good
 */
public record Survival(
    RowLoss processCrash, RowLoss powerLoss, RowLoss machineLoss, MayFail mayFail) {
  /** The safest first. */
  public static final Comparator<Survival> ORDER =
      Comparator.comparing(Survival::powerLoss, RowLoss.ORDER)
          .thenComparing(Survival::processCrash, RowLoss.ORDER)
          .thenComparing(Survival::machineLoss, RowLoss.ORDER);

  public List<RowLoss> all() {
    return List.of(processCrash, powerLoss, machineLoss);
  }

  /** Returns whether a test found more loss than the design allows. */
  public boolean broken() {
    return all().stream().anyMatch(loss -> loss.check() == RowLoss.Check.BROKEN);
  }
}
