package org.ackmark.results.answer;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.Zoning;
import org.ackmark.results.summary.Summary;

/**
 * The aggregated measurements of a replicated log for one placement of its replicas in availability
 * zones. Immutable.
 *
 * @param mediansNs the median commit latency of each measurement round that is used
 */
record ZonedPoint(Zoning zones, Summary summary, LongSummaryStatistics mediansNs) {
  /** Blocks of one run share the machine's state, so barely separated ranges prove little. */
  private static final double CLEAR = 1.1;

  /** Creates it from the observations of one point, which has zones. */
  static ZonedPoint of(List<Observation> observations) {
    Summary summary = Summary.of(observations).getFirst();
    return new ZonedPoint(
        Zoning.of(summary.point()).orElseThrow(),
        summary,
        Summary.used(observations).stream()
            .map(each -> each.latency().p50Ns())
            .filter(Objects::nonNull)
            .mapToLong(Long::longValue)
            .summaryStatistics());
  }

  boolean measured() {
    return mediansNs.getCount() > 0 && summary.latency().p50Ns() != null;
  }

  long p50Ns() {
    return summary.latency().p50Ns();
  }

  /** Returns whether each of its blocks was clearly faster than each of the other's. */
  boolean beats(ZonedPoint other) {
    return !once() && !other.once() && CLEAR * mediansNs.getMax() < other.mediansNs.getMin();
  }

  /** Returns whether it has too few blocks to show its noise. */
  boolean once() {
    return mediansNs.getCount() < 2;
  }

  /** Returns its times with their spread over the blocks, and its rate. */
  String cost() {
    String spread =
        once()
            ? "one block"
            : Quantities.time(mediansNs.getMin()) + " to " + Quantities.time(mediansNs.getMax());
    Long p99Ns = summary.latency().p99Ns();
    return "p50 %s (%s)%s, %s commits/s"
        .formatted(
            Quantities.time(p50Ns()),
            spread + (summary.unreliable() ? ", disturbed" : ""),
            p99Ns == null ? "" : ", p99 " + Quantities.time(p99Ns),
            Quantities.rate(summary.cost().commitsPerSecond()));
  }
}
