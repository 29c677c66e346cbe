package org.ackmark.results.model;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * The latency limits of an objective as a run has stored it, such as {@code p99<2ms,max<50ms}.
 *
 * @param limitsNs by the name of their statistic, in the user's order
 */
public record StoredObjective(SequencedMap<String, Double> limitsNs) {
  public static final String P99 = "p99";

  private static final Pattern LIMIT =
      Pattern.compile("(p[0-9.]+|max)<=?([0-9]+(?:\\.[0-9]+)?)(ns|us|ms|s|min|h)\\b");
  private static final Map<String, Double> UNIT_NS =
      Map.of("ns", 1.0, "us", 1e3, "ms", 1e6, "s", 1e9, "min", 60e9, "h", 3600e9);

  /** Reads a stored objective; null and the empty text have no limits. */
  public static StoredObjective parse(String text) {
    SequencedMap<String, Double> limitsNs = new LinkedHashMap<>();
    LIMIT
        .matcher(Objects.requireNonNullElse(text, ""))
        .results()
        .forEach(it ->
            limitsNs.merge(
                it.group(1),
                Double.parseDouble(it.group(2)) * UNIT_NS.get(it.group(3)),
                Math::min));
    return new StoredObjective(limitsNs);
  }

  /** Returns the name of the metric that holds a statistic of the response time. */
  public static String metric(String statistic) {
    return "response"
        + (statistic.equals("max") ? "Max" : statistic.replace("p", "P").replace(".", ""))
        + "Ns";
  }

  /** Returns whether a measurement has each limited statistic, and below its limit. */
  public boolean isMetBy(Observation load) {
    return limitsNs.entrySet().stream()
        .allMatch(
            it -> load.metrics().getOrDefault(metric(it.getKey()), Double.NaN) < it.getValue());
  }

  /** Returns the lowest of its limits; {@link Long#MAX_VALUE} without an objective. */
  public long lowestLimitNs() {
    return limitsNs.values().stream().mapToLong(Math::round).min().orElse(Long.MAX_VALUE);
  }

  /** Returns the statistic that charts show: the p99, unless only others are limited. */
  public String statistic() {
    return limitsNs.isEmpty() || limitsNs.containsKey(P99) ? P99 : limitsNs.firstEntry().getKey();
  }

  /** Returns the limit of {@link #statistic}; null without an objective. */
  public Double limitNs() {
    return limitsNs.get(statistic());
  }

  /**
   * Returns whether none of these times, given by the name of their statistic, exceeds its limit.
   */
  public boolean allows(Map<String, Long> ns) {
    return limitsNs.entrySet().stream()
        .allMatch(it -> ns.getOrDefault(it.getKey(), 0L) <= it.getValue());
  }
}
