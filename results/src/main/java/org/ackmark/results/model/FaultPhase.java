package org.ackmark.results.model;

import java.util.SortedMap;
import java.util.TreeMap;

/** A part of a window in which a replica has a {@link Fault}, with the metrics that describe it. */
public enum FaultPhase {
  BEFORE(Metric.BEFORE_FAULT_PER_SECOND, Metric.BEFORE_FAULT_P50_NS, Metric.BEFORE_FAULT_P99_NS),
  DURING(Metric.DURING_FAULT_PER_SECOND, Metric.DURING_FAULT_P50_NS, Metric.DURING_FAULT_P99_NS),
  AFTER(Metric.AFTER_FAULT_PER_SECOND, Metric.AFTER_FAULT_P50_NS, Metric.AFTER_FAULT_P99_NS);

  private final Metric rate;
  private final Metric p50;
  private final Metric p99;

  FaultPhase(Metric rate, Metric p50, Metric p99) {
    this.rate = rate;
    this.p50 = p50;
    this.p99 = p99;
  }

  /** Adds the results of this phase to those of its window. */
  public void put(Readings readings, double perSecond, Latency latency) {
    readings.put(rate, perSecond).put(p50, latency.p50Ns()).put(p99, latency.p99Ns());
  }

  /**
   * Returns whether it was measured in a window. It is not when builds are compared, or before
   * schema 1.8.
   */
  public boolean isIn(Observation window) {
    return rate.of(window).isPresent();
  }

  /**
   * Returns a window with the rate and latency of this phase, and without the costs that are only
   * known for the whole. Returns a window that lacks the phase as it is.
   */
  public Observation of(Observation window) {
    if (!isIn(window)) {
      return window;
    }
    double perSecond = rate.of(window).orElseThrow();
    Long commits = window.cost().commits();
    SortedMap<String, Double> metrics = new TreeMap<>(window.metrics());
    metrics.remove(Metric.PREDICTED_P50_NS.label());
    metrics.remove(Metric.CLIENT_P99_NS.label());
    if (commits == null) {
      metrics.replace(Metric.GETS_PER_SECOND.label(), perSecond);
    } else {
      metrics.remove(Metric.GETS_PER_SECOND.label());
    }
    return window
        .with()
        .cost(commits == null ? Cost.none() : Cost.counted(commits, perSecond, null))
        .latency(
            new Latency(
                ns(p50, window), ns(p99, window), null, null, "not kept for a part of a window"))
        .metrics(metrics)
        .limit(null)
        .histogram(null)
        .build();
  }

  private static Long ns(Metric percentile, Observation window) {
    return percentile.of(window).stream().mapToObj(Math::round).findAny().orElse(null);
  }
}
