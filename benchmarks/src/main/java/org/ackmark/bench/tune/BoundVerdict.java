package org.ackmark.bench.tune;

import java.util.List;
import java.util.function.Predicate;
import org.ackmark.bench.objective.Interference;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;

/**
 * Checks one latency limit, such as {@code p99<2ms}, against repeated load tests of a log
 * configuration. In this example, the limit is met if both of these conditions hold:
 *
 * <ul>
 *   <li>A typical load test meets the limit. Each load test yields one p99 value, and a signed-rank
 *       test must show with 95 % confidence that their median is below 2 ms.
 *   <li>The p99 of all records, pooled across the load tests, is within the limit.
 * </ul>
 *
 * @param blocks the load tests that are used for the first condition
 * @param loads the load tests that are used for the second condition; a superset of {@code blocks}
 */
record BoundVerdict(Slo.Term term, List<LoadTestResult> blocks, List<LoadTestResult> loads) {
  /** A result counts as clear if it is at least this factor away from the limit. */
  static final double CLEAR = 1.25;

  Outcome outcome() {
    Outcome typical = typical(blocks);
    if (typical == Outcome.NOT_MET || isBroken()) {
      return isSettingToBlame() ? Outcome.NOT_MET : Outcome.INCONCLUSIVE;
    }
    return term.allows(PooledLatency.ns(loads, term.statistic())) ? typical : Outcome.INCONCLUSIVE;
  }

  /** Returns whether the records miss the bound so clearly that more could only dilute the miss. */
  boolean isBroken() {
    return (isMax() || loads.size() >= TimeBudget.MIN_BLOCKS) && isBrokenBy(loads);
  }

  private boolean isBrokenBy(List<LoadTestResult> some) {
    long ns = PooledLatency.ns(some, term.statistic());
    return isMax()
        ? !term.allows(ns)
        : ns > CLEAR * term.limitNs() && PooledLatency.isExact(some, term.statistic());
  }

  private Outcome typical(List<LoadTestResult> some) {
    return some.isEmpty() ? Outcome.INCONCLUSIVE : BlockStatistics.outcome(some, term);
  }

  private boolean isSettingToBlame() {
    if (isAlwaysTooSlow() || isOwnMiss(blocks, loads, load -> load.misses(term))) {
      return true;
    }
    List<LoadTestResult> own =
        loads.stream().filter(load -> !load.misses(term) || !load.isExcused()).toList();
    // On a host that pauses, some slow loads show no cause; they do not outweigh those that do.
    long ownMisses = own.stream().filter(load -> load.misses(term)).count();
    boolean mostlyOwn = ownMisses >= loads.size() - own.size();
    return (isMax() || mostlyOwn) && (isBrokenBy(own) || typical(own) == Outcome.NOT_MET);
  }

  /** Pauses lengthen the tail; they do not explain a median beyond the limit in every block. */
  private boolean isAlwaysTooSlow() {
    return blocks.size() >= TimeBudget.MIN_BLOCKS
        && blocks.stream().noneMatch(load -> term.allows(load.ns(Slo.Statistic.P50)))
        && blocks.stream()
            .anyMatch(load ->
                load.held() && !load.disturbed() && load.interference() != Interference.COMPILER);
  }

  /**
   * A host may pause a machine that syncs too often. A miss in every load is then the cost of the
   * setting on this machine, and no accident.
   */
  static boolean isOwnMiss(
      List<LoadTestResult> blocks, List<LoadTestResult> loads, Predicate<LoadTestResult> missed) {
    return blocks.size() >= TimeBudget.MIN_BLOCKS
        && loads.stream().allMatch(missed)
        && 2 * blocks.stream().filter(BoundVerdict::hasOtherExcuse).count() < blocks.size();
  }

  private static boolean hasOtherExcuse(LoadTestResult load) {
    return load.disturbed() || load.interference() == Interference.COMPILER;
  }

  private boolean isMax() {
    return term.statistic() == Slo.Statistic.MAX;
  }
}
