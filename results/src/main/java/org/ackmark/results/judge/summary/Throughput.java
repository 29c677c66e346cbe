package org.ackmark.results.judge.summary;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;

/**
 * Extracts the throughput of a benchmark: commits per second, or gets or scans per second for a
 * read-only workload.
 */
public final class Throughput {
  public static final String COMMITS = "commits/s";

  private Throughput() {}

  /** Returns the throughput of a point; null if it was not measured. */
  public static Double of(Summary summary) {
    return of(summary.cost(), summary.metrics());
  }

  /** Returns the throughput of one observation; null if it was not measured. */
  public static Double of(Observation observation) {
    return of(observation.cost(), observation.metrics());
  }

  private static Double of(Cost cost, Map<String, Double> metrics) {
    return cost.commitsPerSecond() == null
        ? metrics.getOrDefault(
            Metric.GETS_PER_SECOND.label(), metrics.get(Metric.SCANS_PER_SECOND.label()))
        : cost.commitsPerSecond();
  }

  /** Returns a point's rate in each block that it uses. */
  public static SortedMap<Integer, Double> byBlock(List<Observation> point) {
    SortedMap<Integer, Double> rates = new TreeMap<>();

    Summary.used(point).stream()
        .filter(it -> of(it) != null)
        .forEach(it -> rates.put(it.block(), of(it)));
    return rates;
  }

  public static boolean ofReads(Summary summary) {
    return summary.cost().commitsPerSecond() == null && of(summary) != null;
  }

  public static String unit(Summary summary) {
    if (!ofReads(summary)) {
      return COMMITS;
    }
    boolean scans = summary.metrics().containsKey(Metric.SCANS_PER_SECOND.label());
    return (scans ? Metric.SCANS_PER_SECOND : Metric.GETS_PER_SECOND).unit();
  }
}
