package org.ackmark.bench.tune;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Slo;
import org.ackmark.results.Objective.Outcome;
import org.ackmark.results.stats.Interval;

/**
 * What the verification says of a setting. Immutable.
 *
 * @param slo the bounds; empty for none but to hold the rate
 * @param blocks its loads that count
 * @param disturbed how many don't, as the machine was not as usual for it or for its rival
 * @param brokenPromise what crashes took beyond what it promises; null if nothing is known of that
 */
record VerifiedSetting(
    Finalist entrant,
    Optional<Slo> slo,
    List<SettingLoad> blocks,
    int disturbed,
    String brokenPromise) {
  /** A result counts as clear if it is at least this factor away from the limit. */
  private static final double CLEAR = 1.25;

  Candidate candidate() {
    return entrant.candidate();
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
            .mapToDouble(term -> (double) Blocks.centerNs(blocks, term.figure()) / term.limitNs())
            .max()
            .orElse(0);
    return outcome() == Outcome.MET
        ? share < 1 / CLEAR
        : share > CLEAR || held() == Outcome.NOT_MET;
  }

  /** Why every load failed, if so: then nothing is known of the setting. */
  Optional<String> failure() {
    return blocks.stream().allMatch(SettingLoad::failed)
        ? blocks.stream().map(SettingLoad::trouble).findFirst()
        : Optional.empty();
  }

  Outcome held() {
    return Blocks.held(blocks);
  }

  /** Its 99th percentile, over the blocks; as long as can be if none counts. */
  long p99Ns() {
    return blocks.isEmpty() ? Long.MAX_VALUE : Blocks.centerNs(blocks, Slo.Figure.P99);
  }

  /** Where that lies; unbounded if too few blocks count. */
  Interval p99RangeNs() {
    return blocks.isEmpty() ? Interval.unbounded() : Blocks.intervalNs(blocks, Slo.Figure.P99);
  }

  /** The bound that comes nearest to being broken, or is broken most. */
  Optional<Slo.Term> tightest() {
    return slo.stream()
        .flatMap(s -> s.terms().stream())
        .filter(_ -> !blocks.isEmpty())
        .max(Comparator.comparingDouble(this::shareOfLimit));
  }

  /** How much of a limit its upper bound takes: 0.8 leaves a margin of 20 %. */
  double shareOfLimit(Slo.Term term) {
    return Blocks.intervalNs(blocks, term.figure()).high() / term.limitNs();
  }
}
