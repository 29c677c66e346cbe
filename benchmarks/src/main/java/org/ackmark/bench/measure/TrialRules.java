package org.ackmark.bench.measure;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.latency.Quantile;

/**
 * Settings for running a benchmark trial: warm-up, log truncation, minimum sample count and hang
 * timeout. Other Ackmark builds parse this record as JSON, so fields may be added but not changed.
 *
 * @param cleans whether the log's low-water mark advances under load
 * @param minOperations a window is extended until it holds this many timed operations
 * @param compatible whether to measure as older builds do, for a comparison with such a build: JMH
 *     does the whole warm-up, one record is repeated, nothing syncs a log that never syncs, and a
 *     recovery finds its files cached
 * @param stuckAfterNs time without progress after which the log counts as stuck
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
