package org.ackmark.results.judge.tradeoff;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.model.Quartiles;

/**
 * Decides what a slow sustained run means. If the sustained load is the cause, as with a write
 * cache or burst credits, it is slow again, while a short window in between is fast. Noise does not
 * repeat, and a slower machine slows the short window too. Immutable.
 *
 * @param blocks the row's rates in the blocks; not empty
 * @param stalls whether the log writes back only for snapshots, so that a slow disk stops it for
 *     whole seconds, and only its mean has a meaning
 */
public record DropCheck(List<Double> blocks, Sustained run, boolean stalls) {
  /** One slow window must not excuse a drop, because it may be the drop's beginning. */
  private static final double USUAL_SLOWEST_SHARE = 0.8;

  /** What the measurements so far show. */
  public enum Outcome {
    /** At least one sustained run kept up the rate of the blocks. */
    LASTS,
    /** A sustained run was slow, and the measurements that would explain it are missing. */
    UNCONFIRMED,
    MACHINE_SLOWED,
    DROPPED
  }

  public Outcome outcome() {
    double best = Collections.max(lastingRates());
    if (best >= Fall.MIN_SHARE * slowestBlock()) {
      return Outcome.LASTS;
    }
    if (run.controls().isEmpty()) {
      return Outcome.UNCONFIRMED;
    }
    boolean recovers =
        run.controls().stream().allMatch(it -> best < Fall.MIN_SHARE * it.perSecond());
    if (!recovers && !isSevere()) {
      return Outcome.MACHINE_SLOWED;
    }
    if (lastingRates().size() < 2) {
      return Outcome.UNCONFIRMED;
    }
    // A full cache may not recover in a short rest, but it spares a row that writes little.
    boolean sparesOthers =
        run.controls().stream()
            .allMatch(it -> share() < Fall.MIN_BRIEF_SHARE * Math.min(1, it.lightestRowShare()));
    return recovers || sparesOthers ? Outcome.DROPPED : Outcome.MACHINE_SLOWED;
  }

  /** Returns the best sustained rate as a share of the blocks' median. */
  public double share() {
    return Collections.max(lastingRates()) / Quartiles.medianOf(blocks);
  }

  /** Returns whether the sustained runs were slower than the usual drift of a machine explains. */
  public boolean isSevere() {
    return share() < Fall.MIN_BRIEF_SHARE;
  }

  /** Returns whether the blocks seem to understate the row. */
  public boolean isMuchFaster() {
    return USUAL_SLOWEST_SHARE * Collections.min(lastingRates()) > Collections.max(blocks);
  }

  Optional<Fall> fall() {
    if (outcome() != Outcome.DROPPED) {
      return Optional.empty();
    }
    List<Sustained.Interval> end = slowEnd(run);
    long afterNs =
        end.isEmpty()
            ? run.window().durationNs()
            : Math.max(end.getLast().startNs(), run.intervals().get(1).startNs());
    return Optional.of(
        new Fall(Quartiles.medianOf(blocks), Quartiles.medianOf(lastingRates()), null, afterNs));
  }

  /**
   * Returns the rate of each sustained run: its mean, or that of its end if that was much slower.
   */
  List<Double> lastingRates() {
    return run.withRepeats().map(this::lastingRate).toList();
  }

  double lastingRate(Sustained one) {
    double mean = Throughput.of(one.window());
    return Math.min(
        mean,
        slowEnd(one).stream().mapToDouble(Sustained.Interval::perSecond).average().orElse(mean));
  }

  /** Returns the slow intervals with which a run ended, the last one first. */
  private List<Sustained.Interval> slowEnd(Sustained one) {
    double limit = Fall.MIN_BRIEF_SHARE * slowestBlock();
    return stalls || one.intervals().size() < 2
        ? List.of()
        : one.intervals().reversed().stream().takeWhile(it -> it.perSecond() < limit).toList();
  }

  private double slowestBlock() {
    return Math.max(Collections.min(blocks), USUAL_SLOWEST_SHARE * Quartiles.medianOf(blocks));
  }
}
