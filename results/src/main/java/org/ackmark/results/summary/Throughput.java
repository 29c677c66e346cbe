package org.ackmark.results.summary;

import java.util.Map;
import org.ackmark.results.Cost;
import org.ackmark.results.Observation;

/**
 * Extracts the throughput of a benchmark: commits per second, or gets per second for a read-only
 * workload.
 */
public final class Throughput {
  public static final String COMMITS = "commits/s";

  public static final String GETS = "gets/s";

  private static final String GETS_PER_SECOND = "getsPerSecond";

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
    return cost.commitsPerSecond() == null ? metrics.get(GETS_PER_SECOND) : cost.commitsPerSecond();
  }

  public static boolean ofReads(Summary summary) {
    return summary.cost().commitsPerSecond() == null
        && summary.metrics().containsKey(GETS_PER_SECOND);
  }

  public static String unit(Summary summary) {
    return ofReads(summary) ? GETS : COMMITS;
  }
}
