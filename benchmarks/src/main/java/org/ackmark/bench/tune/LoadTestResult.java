package org.ackmark.bench.tune;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.EnumSet;
import java.util.Optional;
import org.ackmark.bench.objective.Interference;
import org.ackmark.bench.objective.LargestRecord;
import org.ackmark.results.judge.load.RateFate;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Slo;
import org.ackmark.results.store.latency.LatencyHistogram;

/**
 * The result of one load test of a log configuration, run in a separate process. Immutable.
 *
 * @param number the position of this test in the run, counted from 0; -1 if the test was
 *     interrupted
 * @param response the latencies from each record's scheduled send time to its acknowledgement;
 *     empty if the test failed
 * @param problem the reason why the test failed or did not reach the target rate; null if the log
 *     sustained the rate
 * @param disturbed whether the disk or CPU conditions were unusual during the test
 * @param interference a cause outside the log that slowed the commits; null if none was detected
 * @param histogram the histogram of all response times, which callers must not modify; null if it
 *     was not loaded
 * @param unsentSize see {@link LargestRecord#unsent}
 * @param sharing what its replicas share, if it missed the objective and that may be why
 * @param lagged whether a follower fell behind, which no looser bound excuses
 */
@RecordBuilder
record LoadTestResult(
    int number,
    long ratePerSecond,
    Latency response,
    String problem,
    boolean disturbed,
    Interference interference,
    LatencyHistogram histogram,
    Optional<Gap> unsentSize,
    Optional<String> sharing,
    boolean lagged)
    implements LoadTestResultBuilder.With {
  /** The response time of a failed load; longer than any recorded time. */
  static final long FAILED_NS = 1_000_000_000_000_000L;

  /** In an overloaded log the median is about half of the final backlog. */
  private static final int STALL_FACTOR = 4;

  /** Creates a load without interference and without a histogram. */
  LoadTestResult(
      int number, long ratePerSecond, Latency response, String problem, boolean disturbed) {
    this(
        number,
        ratePerSecond,
        response,
        problem,
        disturbed,
        null,
        null,
        Optional.empty(),
        Optional.empty(),
        false);
  }

  static LoadTestResult of(RateTrial trial, Slo slo, LatencyHistogram histogram) {
    Observation observation = trial.observation();
    double behind = observation.metrics().getOrDefault("recordsBehind", 0.0);
    long fastestNs = (long) Metric.FASTEST_RESPONSE_NS.of(observation).orElse(0);
    RateFate fate = trial.fate(slo);
    boolean held =
        fate.fellBehind()
            ? isAllowedStall(1e9 * behind / trial.ratePerSecond(), trial.response(), fastestNs, slo)
            : fate == RateFate.SUSTAINED;
    return new LoadTestResult(
        observation.block(),
        trial.ratePerSecond(),
        trial.response(),
        held ? trial.laggingFollower().orElse(null) : observation.why(),
        trial.disturbed(),
        Interference.of(observation).orElse(null),
        histogram,
        LargestRecord.unsent(trial, slo),
        trial.missedBySharing(slo),
        held && trial.laggingFollower().isPresent());
  }

  /**
   * Returns whether a backlog at the end of the window is a short stall that the bounds allow, and
   * no overload. The same stall a moment earlier would count only in the response times.
   *
   * @param fastestNs the part of every response that is no waiting, such as a round trip
   */
  static boolean isAllowedStall(double backlogNs, Latency response, long fastestNs, Slo slo) {
    return response.p50Ns() != null
        && STALL_FACTOR * (response.p50Ns() - fastestNs) < backlogNs - fastestNs
        && slo.terms().stream().anyMatch(term -> backlogNs < term.limitNs());
  }

  /** Returns a load that was stopped at the end of the budget. */
  static LoadTestResult stopped(long ratePerSecond) {
    return new LoadTestResult(-1, ratePerSecond, Latency.none(), TimeBudget.NO_TIME, false);
  }

  boolean wasStopped() {
    return number < 0;
  }

  /**
   * Returns the load re-evaluated against looser bounds, which may allow a stall at the end of its
   * window.
   */
  LoadTestResult under(Slo looser) {
    return !failed()
            && !lagged
            && isAllowedStall(
                (double) ns(Slo.Statistic.MAX),
                response,
                histogram == null ? 0 : histogram.nsOfShare(0),
                looser)
        ? withProblem(null)
        : this;
  }

  /** Returns whether this load alone misses a bound. A failed one misses all. */
  boolean misses(Slo.Term term) {
    return failed() || !term.allows(ns(term.statistic()));
  }

  /** Returns whether this load alone misses its rate or any bound. */
  boolean misses(Slo slo) {
    return !held() || slo.terms().stream().anyMatch(this::misses);
  }

  /** Returns whether a miss of this load may have another cause than the setting. */
  boolean isExcused() {
    return disturbed || interference != null;
  }

  /** Returns whether it has no response times. */
  boolean failed() {
    return response.maxNs() == null;
  }

  boolean held() {
    return problem == null;
  }

  /** Returns a percentile. With too few values for it, the maximum is its upper bound. */
  long ns(Slo.Statistic metric) {
    for (Slo.Statistic each : EnumSet.range(metric, Slo.Statistic.MAX)) {
      Long ns = each.of(response);
      if (ns != null) {
        return ns;
      }
    }
    return FAILED_NS;
  }

  /** Returns the metric by which settings are ranked. */
  long p99Ns() {
    return ns(Slo.Statistic.P99);
  }
}
