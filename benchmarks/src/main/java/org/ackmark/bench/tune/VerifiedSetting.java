package org.ackmark.bench.tune;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Interference;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.stats.RatioFamily;

/**
 * The final load tests of one log configuration during tuning. Determines from these tests whether
 * the configuration meets the user's objective. Immutable.
 *
 * @param slo the latency limits; none if the only objective is to sustain the rate
 * @param blocks the load tests that ran under normal conditions
 * @param leftOut the load tests that ran under unusual disk or CPU conditions. They can't prove
 *     that the configuration misses the objective, but a stall in one of them can make the result
 *     inconclusive
 * @param searched its short trials in the search, which show the machine at another time
 * @param sharedStalls load tests of other configurations or rates in which a stall occurred that
 *     could equally have affected this configuration
 * @param brokenPromise a description of how the configuration violated its durability guarantee in
 *     a crash test; null if no violation is known
 */
@RecordBuilder
record VerifiedSetting(
    Finalist finalist,
    Slo slo,
    List<LoadTestResult> blocks,
    List<LoadTestResult> leftOut,
    List<LoadTestResult> searched,
    List<LoadTestResult> sharedStalls,
    String brokenPromise)
    implements VerifiedSettingBuilder.With {

  /** Returns all of its loads, disturbed or not. */
  List<LoadTestResult> loads() {
    return Stream.concat(blocks.stream(), leftOut.stream()).toList();
  }

  int disturbed() {
    return leftOut.size();
  }

  Stream<Slo.Term> terms() {
    return slo.terms().stream();
  }

  Candidate candidate() {
    return finalist.candidate();
  }

  /** Returns whether it meets the objective, both in its load tests and in {@link #planNs}. */
  Outcome outcome() {
    return isOnlyPlanTooHigh() ? Outcome.INCONCLUSIVE : tested();
  }

  /** Returns whether its load tests met the objective so narrowly that a later one may miss it. */
  boolean isOnlyPlanTooHigh() {
    return tested() == Outcome.MET && !terms().allMatch(it -> it.allows(planNs(it.statistic())));
  }

  /** Returns the time that a later test should not exceed. It needs at least two blocks. */
  long planNs(Slo.Statistic statistic) {
    return BlockStatistics.planNs(planned().toList(), statistic, ns(statistic));
  }

  private Stream<LoadTestResult> planned() {
    Stream<LoadTestResult> alike =
        searched.stream()
            .filter(it ->
                it.ratePerSecond() == finalist.ratePerSecond() && it.held() && !it.disturbed());
    return Stream.concat(blocks.stream(), alike);
  }

  private Outcome tested() {
    if (brokenPromise != null) {
      return Outcome.NOT_MET;
    }
    if (blocks.isEmpty()) {
      return Outcome.INCONCLUSIVE;
    }
    Outcome shared = sharedStalls.isEmpty() ? Outcome.MET : Outcome.INCONCLUSIVE;
    return Outcome.ofAll(
        Stream.concat(Stream.of(held(), shared), verdicts().map(BoundVerdict::outcome)));
  }

  private Stream<BoundVerdict> verdicts() {
    return terms().map(term -> new BoundVerdict(term, blocks, counted(term.statistic())));
  }

  /** A pause can itself mark its block as disturbed, so its records count nevertheless. */
  private List<LoadTestResult> counted(Slo.Statistic statistic) {
    Stream<LoadTestResult> kept =
        leftOut.stream()
            .filter(
                it -> statistic == Slo.Statistic.MAX || it.interference() == Interference.PAUSES);
    return Stream.concat(blocks.stream(), kept).toList();
  }

  /** Returns whether there was a stall or a failure that further blocks must not outvote. */
  boolean isBroken() {
    return !sharedStalls.isEmpty()
        || loads().stream().anyMatch(LoadTestResult::failed)
        || verdicts().anyMatch(BoundVerdict::isBroken);
  }

  /**
   * Returns whether more blocks are needless. Stopping at the first interval that excludes the
   * limit would often err for a setting at the limit, so the centre must also be far from it.
   */
  boolean isClear() {
    if (isBroken()) {
      return true;
    }
    if (outcome() == Outcome.INCONCLUSIVE) { // no further block takes the slowest out of the plan
      return isOnlyPlanTooHigh()
          && planned()
              .anyMatch(load ->
                  terms()
                      .anyMatch(it ->
                          !it.allows(Math.round(BoundVerdict.CLEAR * load.ns(it.statistic())))));
    }
    double share = typicalShare();
    return outcome() == Outcome.MET
        ? share < 1 / BoundVerdict.CLEAR
        : share > BoundVerdict.CLEAR || held() == Outcome.NOT_MET;
  }

  /** Returns the typical block's largest share of a limit; 0 without limits or blocks. */
  private double typicalShare() {
    return terms()
        .filter(_ -> !blocks.isEmpty())
        .mapToDouble(
            term -> (double) BlockStatistics.centerNs(blocks, term.statistic()) / term.limitNs())
        .max()
        .orElse(0);
  }

  /**
   * Returns whether it has too few loads for a verdict, and missed the objective in each.
   *
   * @param promising whether it met the objective in the search, which an excused miss can't refute
   */
  boolean failedEarly(boolean promising) {
    List<LoadTestResult> loads = loads();
    return !loads.isEmpty()
        && loads.size() < TimeBudget.MIN_BLOCKS
        && !(promising && loads.stream().anyMatch(LoadTestResult::isExcused))
        && loads.stream().allMatch(load -> load.misses(slo));
  }

  boolean missedNothing() {
    return loads().stream().noneMatch(load -> load.misses(slo));
  }

  /** Names a follower that fell behind in most loads. */
  Optional<String> lag() {
    List<String> all =
        loads().stream().filter(LoadTestResult::lagged).map(LoadTestResult::problem).toList();
    return 2 * all.size() > loads().size() ? Optional.of(all.getLast()) : Optional.empty();
  }

  /** Returns the reason if every load failed, so that nothing is known about the setting. */
  Optional<String> failure() {
    return blocks.stream().allMatch(LoadTestResult::failed)
        ? blocks.stream().map(LoadTestResult::problem).findFirst()
        : Optional.empty();
  }

  /** Returns whether the rate is held. A failed load is a miss that no other load makes up for. */
  Outcome held() {
    List<LoadTestResult> failed = loads().stream().filter(LoadTestResult::failed).toList();
    Outcome outcome = failed.isEmpty() ? BlockStatistics.held(blocks) : Outcome.NOT_MET;
    List<LoadTestResult> missed =
        failed.isEmpty() ? blocks.stream().filter(block -> !block.held()).toList() : failed;
    boolean excused = 2 * missed.stream().filter(LoadTestResult::isExcused).count() > missed.size();
    boolean always = failed.isEmpty() && BoundVerdict.isOwnMiss(blocks, loads(), it -> !it.held());
    return outcome == Outcome.NOT_MET && excused && !always ? Outcome.INCONCLUSIVE : outcome;
  }

  /** Returns whether its rate and its p99 are within the tolerance of another's, or better. */
  boolean isAsFastAs(VerifiedSetting other) {
    return RatioFamily.TOLERANCE * finalist.ratePerSecond() >= other.finalist.ratePerSecond()
        && p99Ns() <= RatioFamily.TOLERANCE * other.p99Ns();
  }

  /** Returns the typical block's p99, which ranks settings; the largest long without blocks. */
  long p99Ns() {
    return blocks.isEmpty() ? Long.MAX_VALUE : BlockStatistics.centerNs(blocks, Slo.Statistic.P99);
  }

  /**
   * Returns a statistic over all records, or of the typical block if that is higher; the largest
   * long if no block has response times.
   */
  long ns(Slo.Statistic statistic) {
    List<LoadTestResult> measured = PooledLatency.measured(blocks);
    return measured.isEmpty()
        ? Long.MAX_VALUE
        : Math.max(
            BlockStatistics.centerNs(measured, statistic),
            PooledLatency.ns(counted(statistic), statistic));
  }

  /**
   * Returns the confidence interval of the typical block, widened to include {@link #ns}; unbounded
   * if too few blocks count.
   */
  Interval rangeNs(Slo.Statistic statistic) {
    if (blocks.isEmpty()) {
      return Interval.unbounded();
    }
    Interval typical = BlockStatistics.intervalNs(blocks, statistic);
    return new Interval(typical.low(), Math.max(typical.high(), (double) ns(statistic)));
  }

  /** Returns the bound with the smallest margin. */
  Optional<Slo.Term> tightest() {
    return terms()
        .filter(_ -> !blocks.isEmpty())
        .max(Comparator.comparingDouble(this::shareOfLimit));
  }

  /** Returns the upper confidence bound as a share of the limit: 0.8 is a margin of 20 %. */
  double shareOfLimit(Slo.Term term) {
    return rangeNs(term.statistic()).high() / term.limitNs();
  }
}
