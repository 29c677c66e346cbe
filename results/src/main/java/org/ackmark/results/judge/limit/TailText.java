package org.ackmark.results.judge.limit;

import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;

/** Words what the slow commits of a load waited for, as {@link TailRule} finds it. Pure. */
final class TailText {
  static final Limit ROLL =
      new Limit(
          Cause.SEGMENT_ROLL,
          "Commits waited while the log switched to a new segment file.",
          "Use larger log segments, and recycle them.");
  static final Limit SENDER =
      new Limit(
          Cause.SENDER,
          "Records were sent late: append blocked, or the load generator waited for a CPU.",
          "The bottleneck is the load generator, not the log. Try a lower rate.");
  static final Limit QUEUE =
      new Limit(
          Cause.QUEUE,
          "Commits queued behind other records, or waited for their batch to fill.",
          "Lower the request rate or the group commit delay.");
  static final Limit UNSEEN =
      unknown(
          "Most of the slow commits waited for something that is not measured, such as other"
              + " replicas.");
  static final Limit UNKNOWN = unknown("No measured cause explains most of the slow commits.");
  static final Limit TOO_FEW =
      unknown("There were too few commits to identify the bottleneck; increase --time.");

  private TailText() {}

  static Limit quick(Slo.Statistic statistic, Latency response) {
    String evidence =
        "The log sustained the target rate, with %s %s."
            .formatted(statistic.label(), Quantities.time(statistic.of(response)));
    return new Limit(Cause.NONE, evidence, null);
  }

  static String waits(SlowCommits slow) {
    return "Causes of delay for the %s that took %s or more: %s."
        .formatted(
            Quantities.count(slow.count(), "commit"),
            Quantities.time(slow.fromNs()),
            slow.breakdown());
  }

  private static Limit unknown(String evidence) {
    return new Limit(Cause.UNKNOWN, evidence, null);
  }
}
