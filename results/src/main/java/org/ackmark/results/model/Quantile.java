package org.ackmark.results.model;

/**
 * The latency percentiles that are reported, and the minimum number of samples needed to estimate
 * each.
 */
public enum Quantile {
  P50("p50", 500),
  /** The 90th percentile. */
  P90("p90", 900),
  /** The 95th percentile. */
  P95("p95", 950),
  /** The 99th percentile. */
  P99("p99", 990),
  /** The 99.9th percentile. */
  P999("p99.9", 999);

  /** With fewer values beyond it, a quantile is dominated by chance. */
  public static final int MIN_EXCEEDANCES = 10;

  private final String label;
  private final int perMille;

  Quantile(String label, int perMille) {
    this.label = label;
    this.perMille = perMille;
  }

  public String label() {
    return label;
  }

  /** Returns the minimum sample size for reporting this quantile. */
  public long minCount() {
    return MIN_EXCEEDANCES * 1000L / (1000 - perMille);
  }

  public double percentile() {
    return perMille / 10.0;
  }
}
