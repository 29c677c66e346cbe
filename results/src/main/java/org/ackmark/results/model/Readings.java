package org.ackmark.results.model;

import java.util.Map;
import java.util.TreeMap;

/** The numbers of one measurement. An unknown one is absent. Not thread-safe. */
public record Readings(Map<Metric, Double> values) {
  /** Copies the values. */
  public Readings {
    values = new TreeMap<>(values);
  }

  public Readings() {
    this(Map.of());
  }

  /** Sets a value, or with null removes it. Returns these readings. */
  public Readings put(Metric metric, Number value) {
    values.compute(metric, (_, _) -> value == null ? null : value.doubleValue());
    return this;
  }

  /** Sets a quotient, if it exists and the metric has no value yet. Returns these readings. */
  public Readings divide(Metric quotient, Metric total, double divisor) {
    return has(total) && divisor > 0 && !has(quotient) ? put(quotient, get(total) / divisor) : this;
  }

  public boolean has(Metric metric) {
    return values.containsKey(metric);
  }

  /** Returns a value; null if it is not known. */
  public Double get(Metric metric) {
    return values.get(metric);
  }

  /** Returns a count; 0 if it is not known. */
  public long count(Metric metric) {
    return Math.round(values.getOrDefault(metric, 0.0));
  }

  /** Returns the number of commits and other operations. */
  public long operations() {
    return count(Metric.COMMITS) + count(Metric.OPERATIONS);
  }

  /** Returns by how much the counters have grown that both readings have. */
  public Readings since(Readings earlier) {
    return sum(earlier, -1);
  }

  /** Returns the sums of the counts that both readings have. */
  public Readings plus(Readings other) {
    return sum(other, 1);
  }

  private Readings sum(Readings other, int sign) {
    Readings sum = new Readings(values);
    sum.values.keySet().retainAll(other.values.keySet());
    sum.values.replaceAll((metric, value) -> value + sign * other.get(metric));
    return sum;
  }

  /** Returns a copy with the ratios that follow from the counts. */
  public Readings withRatios() {
    double commits = count(Metric.COMMITS);
    double activeNs = count(Metric.ACTIVE_NS);
    return new Readings(values)
        .divide(Metric.WRITES_PER_COMMIT, Metric.WRITES, commits)
        .divide(Metric.SYNCS_PER_COMMIT, Metric.SYNCS, commits)
        .divide(Metric.BYTES_PER_COMMIT, Metric.WRITTEN_BYTES, commits)
        .divide(Metric.ALLOCATED_BYTES_PER_COMMIT, Metric.ALLOCATED_BYTES, commits)
        .divide(Metric.DEVICE_SYNCS_PER_COMMIT, Metric.DEVICE_SYNCS, commits)
        .divide(Metric.DEVICE_FLUSHES_PER_COMMIT, Metric.DEVICE_FLUSHES, commits)
        .divide(Metric.WIRE_BYTES_PER_COMMIT, Metric.WIRE_BYTES, commits)
        .divide(Metric.DEVICE_FLUSHES_PER_SYNC, Metric.DEVICE_FLUSHES, (double) count(Metric.SYNCS))
        .divide(Metric.REQUESTS_PER_OPERATION, Metric.REQUESTS, (double) operations())
        .divide(Metric.MEAN_SYNC_NS, Metric.SYNC_NS, (double) count(Metric.TIMED_SYNCS))
        .divide(Metric.DEVICE_BUSY_SHARE, Metric.DEVICE_BUSY_NS, activeNs)
        .divide(Metric.THROTTLED_CORES, Metric.THROTTLED_NS, activeNs)
        .divide(Metric.READ_BYTES_PER_SECOND, Metric.READ_BYTES, activeNs / 1e9);
  }

  /** Returns the cost; none without commits. */
  public Cost cost() {
    long commits = count(Metric.COMMITS);
    Readings all = new Readings(values).put(Metric.COMMITS_PER_SECOND, perSecond(commits));
    return commits == 0 ? Cost.none() : Cost.of(commits, all::get);
  }

  /** Returns a count per second of the measured time. */
  public double perSecond(long count) {
    return count * 1e9 / count(Metric.ACTIVE_NS);
  }
}
