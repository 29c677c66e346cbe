package org.ackmark.results.tradeoff;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Throughput;

/**
 * A rate that did not last. The limits refer to a row's slowest earlier window, so a noisy row must
 * fall further.
 *
 * @param block the first block with the lower rate, counted from 0; null if it fell on end
 * @param afterNs how long the row had run on end by then; null if it fell between blocks
 */
public record Fall(double fromPerSecond, double toPerSecond, Integer block, Long afterNs) {
  /** The mean of a long window is at least this share of the slowest short one. */
  static final double MIN_SHARE = 0.87;

  /** Two short windows, or two seconds, in a row are noisier. */
  static final double MIN_BRIEF_SHARE = 0.6;

  private static final double USUAL_SLOWEST_SHARE = 0.8;
  private static final int MIN_VALUES = 2;

  /** Returns the step after which all windows were much slower than all before; empty for none. */
  static Optional<Fall> inBlocks(List<Observation> used) {
    for (int at = MIN_VALUES; at <= used.size() - MIN_VALUES; at++) {
      List<Observation> before = used.subList(0, at);
      List<Observation> after = used.subList(at, used.size());
      if (rates(after).getMax() < MIN_BRIEF_SHARE * rates(before).getMin()) {
        return Optional.of(new Fall(median(before), median(after), after.getFirst().block(), null));
      }
    }
    return Optional.empty();
  }

  /** Returns how a long window fell short of the short ones; empty if it did not. */
  static Optional<Fall> onEnd(List<Observation> used, Sustained run) {
    // One slow window must not excuse a fall, because it may be the fall's beginning.
    double slowest = Math.max(rates(used).getMin(), USUAL_SLOWEST_SHARE * median(used));
    List<Sustained.Interval> end =
        run.intervals().reversed().stream()
            .takeWhile(it -> it.perSecond() < MIN_BRIEF_SHARE * slowest)
            .toList();
    double rate = Throughput.of(run.window());
    long afterNs = run.window().durationNs();

    if (end.size() >= MIN_VALUES) {
      rate =
          Math.min(
              rate,
              end.stream().mapToDouble(Sustained.Interval::perSecond).average().orElseThrow());
      afterNs = Math.max(end.getLast().startNs(), run.intervals().get(1).startNs());
    }
    return rate < MIN_SHARE * slowest
        ? Optional.of(new Fall(median(used), rate, null, afterNs))
        : Optional.empty();
  }

  /** Returns whether a later run on end has kept up the former rate. */
  boolean isOverIn(Sustained run) {
    return Sustained.doubt(run.window()).isEmpty()
        && Throughput.of(run.window()) >= MIN_SHARE * fromPerSecond;
  }

  private static DoubleSummaryStatistics rates(List<Observation> windows) {
    return windows.stream().mapToDouble(Throughput::of).summaryStatistics();
  }

  private static double median(List<Observation> windows) {
    return Throughput.of(Summary.of(windows).getFirst());
  }

  /** Returns a phrase such as {@code from 200,000 to 5,000 in block 6}. */
  public String words() {
    return "from %s to %s %s"
        .formatted(
            Quantities.rate(fromPerSecond),
            Quantities.rate(toPerSecond),
            block != null
                ? "in block " + (block + 1)
                : "within " + Quantities.duration(afterNs) + " on end");
  }
}
