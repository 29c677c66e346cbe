package org.ackmark.bench.measure;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.latency.Quantile;

/**
 * Settings for running a benchmark trial: warm-up, log truncation, minimum sample count and hang
 * timeout. Other Ackmark builds parse this record as JSON, so fields may be added but not changed.
 *
 * @param cleans whether the start of the log is truncated while the benchmark runs
 * @param minOperations the minimum number of timed operations; the measurement is extended until it
 *     has this many
 * @param compatible whether to use the measurement method of older Ackmark builds, so that the
 *     results can be compared with theirs. In that method, JMH performs the whole warm-up and all
 *     records are identical. The benchmark adds no syncs of its own, and recovery is measured with
 *     the log files in the page cache
 * @param stuckAfterNs how long the log may make no progress before it is considered hung
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record TrialRules(
    WarmUp warmUp, boolean cleans, long minOperations, boolean compatible, long stuckAfterNs) {
  /** The system property that passes the rules to a JVM of JMH. */
  public static final String PROPERTY = "ackmark.rules";

  /** Returns the rules for windows of exactly the requested length. */
  public static TrialRules of(WarmUp warmUp, boolean cleans) {
    return new TrialRules(warmUp, cleans, 0, false, Watchdog.timeoutNs());
  }

  /** Returns the rules for a comparison with an older build that lacks {@code TrialRules}. */
  public static TrialRules compatibleFor(LogSpec log) {
    return new TrialRules(
        WarmUp.NONE, log.recycles() && log.syncs(), 0, true, Watchdog.timeoutNs());
  }

  /** Returns a copy whose windows are extended until they have a 99th percentile. */
  public TrialRules withP99() {
    return new TrialRules(warmUp, cleans, Quantile.P99.minCount(), compatible, stuckAfterNs);
  }
}
