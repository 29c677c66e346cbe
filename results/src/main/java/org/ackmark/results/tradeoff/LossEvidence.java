package org.ackmark.results.tradeoff;

import java.util.List;
import org.ackmark.results.Finding;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Replication;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.crash.ReplicaLosses;

/**
 * The crash tests and the doctor's findings from which a run knows what its logs lose. Immutable.
 */
public record LossEvidence(Losses alone, ReplicaLosses replicated, List<Finding> findings) {
  public static final LossEvidence NONE =
      new LossEvidence(Losses.unknown(), ReplicaLosses.NONE, List.of());

  /** Returns what the log of an observation loses, with its settings and its quorum. */
  public Survival of(Observation observation) {
    Point point = observation.point();
    return new Survival(
        claimed(point.guarantee() != Guarantee.NOTHING),
        claimed(point.guarantee() == Guarantee.POWER_LOSS),
        claimed(Replication.of(point).filter(it -> it.writeQuorum() > 1).isPresent()));
  }

  private static RowLoss claimed(boolean survives) {
    return new RowLoss(
        survives ? RowLoss.Extent.NONE : RowLoss.Extent.UNBOUNDED,
        null,
        null,
        RowLoss.Check.UNTESTED,
        0,
        null);
  }
}
