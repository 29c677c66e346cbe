package org.ackmark.bench.load;

import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.machine.limit.LogUse;
import org.ackmark.bench.machine.limit.MachineUse;
import org.ackmark.bench.machine.limit.SlowCommits;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;

/**
 * Machine and disk measurements taken during a load test, used to identify its bottleneck.
 * Immutable.
 *
 * @param slow for each latency percentile with enough samples, the commits that were slower than
 *     that percentile; for the maximum, the slowest commit
 */
record LoadEvidence(
    MachineUse machine, WatchedDisk.Calls calls, Map<Slo.Statistic, SlowCommits> slow) {
  /** Without an objective that asks for less, shorter response times count as quick. */
  private static final long QUICK_NS = 2_000_000;

  /** A percentile nearer to the median is set by what every commit waits for, plus chance. */
  private static final int MIN_TAIL_FACTOR = 3;

  /** Returns the bottleneck of a load that missed its rate. */
  Limit ofMissedRate(LogUse log, Limit found, boolean senderWasBlocked) {

    return senderWasBlocked
        ? machine.limitOfRate(log, found)
        : machine.limitOfLateSender(log, found);
  }

  /**
   * Returns the bottleneck of a load that sustained its rate. Analyses the lowest percentile that
   * violates the objective, otherwise the p99, or the median if there are too few samples for a
   * p99.
   */
  Limit ofResponse(LogUse log, Latency response, Optional<Slo> slo) {
    Optional<Slo.Statistic> broken =
        slo.stream()
            .flatMap(bounds -> bounds.terms().stream())
            .filter(term -> term.outcome(response) == Outcome.NOT_MET)
            .map(Slo.Term::statistic)
            .min(Comparator.naturalOrder());
    Slo.Statistic metric =
        broken
            .filter(slow::containsKey)
            .orElse(slow.containsKey(Slo.Statistic.P99) ? Slo.Statistic.P99 : Slo.Statistic.P50);
    SlowCommits commits = slow.get(metric);
    if (commits == null || commits.count() == 0) {
      return new Limit(
          Limit.Cause.UNKNOWN,
          "There were too few commits to identify the bottleneck; increase --time.",
          null);
    }
    if (broken.isEmpty() && commits.fromNs() < QUICK_NS) {
      String evidence =
          "The log sustained the target rate, with %s %s."
              .formatted(metric.label(), Quantities.time(metric.of(response)));
      return new Limit(Limit.Cause.NONE, evidence, null);
    }
    SlowCommits slowerHalf = slow.getOrDefault(Slo.Statistic.P50, commits);
    boolean hasTail = commits.fromNs() >= MIN_TAIL_FACTOR * slowerHalf.fromNs();
    Limit limit = machine.limitOfSlowCommits(log, hasTail ? commits : slowerHalf);
    // A group commit delay makes commits queue, and may be the reason why the objective is met.
    boolean met = slo.filter(it -> it.outcome(response) == Outcome.MET).isPresent();
    return met && limit.cause() == Limit.Cause.QUEUE
        ? new Limit(limit.cause(), limit.evidence(), null)
        : limit;
  }
}
