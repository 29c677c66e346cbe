package org.ackmark.bench.tune;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Slo;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.stats.Interval;

/**
 * The result of verifying a setting. Immutable.
 *
 * @param slo the bounds; empty if only the rate must be held
 * @param blocks the loads that count
 * @param disturbed number of loads that do not count because their block was disturbed
 * @param brokenPromise how it broke its guarantee in a crash; null if it is not known to
 */
record VerifiedSetting(
    Finalist finalist,
    Optional<Slo> slo,
    List<SettingLoad> blocks,
    int disturbed,
    String brokenPromise) {
  /** A result counts as clear if it is at least this factor away from the limit. */
  private static final double CLEAR = 1.25;

  Candidate candidate() {
    return finalist.candidate();
  }

  Outcome outcome() {
    if (brokenPromise != null) {
      return Outcome.NOT_MET;
    }
    if (blocks.isEmpty()) {
      return Outcome.INCONCLUSIVE;
    }
    return Outcome.ofAll(
        Stream.concat(
            Stream.of(held()),
            slo.stream().flatMap(s -> s.terms().stream()).map(t -> Blocks.outcome(blocks, t))));
  }

  /**
   * Returns whether more blocks are needless. Stopping at the first interval that excludes the
   * limit would often err for a setting at the limit, so the centre must also be far from it.
   */
  boolean isClear() {
    if (outcome() == Outcome.INCONCLUSIVE) {
      return false;
    }
    double share =
        slo.stream()
            .flatMap(s -> s.terms().stream())
            .mapToDouble(
                term -> (double) Blocks.centerNs(blocks, term.statistic()) / term.limitNs())
            .max()
            .orElse(0);
    return outcome() == Outcome.MET
        ? share < 1 / CLEAR
        : share > CLEAR || held() == Outcome.NOT_MET;
  }

  /** Returns the reason if every load failed, so that nothing is known about the setting. */
  Optional<String> failure() {
    return blocks.stream().allMatch(SettingLoad::failed)
        ? blocks.stream().map(SettingLoad::problem).findFirst()
        : Optional.empty();
  }

  Outcome held() {
    return Blocks.held(blocks);
  }

  /** Returns the 99th percentile over the blocks; the largest long if no block counts. */
  long p99Ns() {
    return blocks.isEmpty() ? Long.MAX_VALUE : Blocks.centerNs(blocks, Slo.Statistic.P99);
  }

  /** Returns the confidence interval of the p99; unbounded if too few blocks count. */
  Interval p99RangeNs() {
    return blocks.isEmpty() ? Interval.unbounded() : Blocks.intervalNs(blocks, Slo.Statistic.P99);
  }

  /** Returns the bound with the smallest margin. */
  Optional<Slo.Term> tightest() {
    return slo.stream()
        .flatMap(s -> s.terms().stream())
        .filter(_ -> !blocks.isEmpty())
        .max(Comparator.comparingDouble(this::shareOfLimit));
  }

  /** Returns the upper confidence bound as a share of the limit: 0.8 is a margin of 20 %. */
  double shareOfLimit(Slo.Term term) {
    return Blocks.intervalNs(blocks, term.statistic()).high() / term.limitNs();
  }
}
