package org.ackmark.results.jmh;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.Metric;

/**
 * The score of one JVM in a JMH result. Iterations in one JVM share its compiled code and heap
 * layout, so only forks are independent samples.
 *
 * @param value the mean over the fork, in operations per second or in nanoseconds per operation
 * @param durationNs the time of its measured iterations, as configured
 */
record JmhFork(Metric metric, double value, long durationNs) {
  private static final Map<String, Double> UNIT_NS =
      Map.of("ns", 1.0, "us", 1e3, "ms", 1e6, "s", 1e9, "min", 60e9, "hr", 3600e9, "day", 86400e9);
  private static final Pattern RATE = Pattern.compile("ops/(\\w+)");
  private static final Pattern TIME = Pattern.compile("(\\w+)/op");
  private static final Pattern DURATION = Pattern.compile("(\\d{1,18}) (\\w+)");

  /**
   * Returns the forks of a result. A result without raw data yields its score as one fork.
   *
   * @throws IllegalArgumentException if the mode is unknown, or the unit does not fit it
   */
  static List<JmhFork> of(JsonNode result) {
    String mode = result.path("mode").asText();
    Metric metric =
        switch (mode) {
          case "thrpt" -> Metric.OPERATIONS_PER_SECOND;
          case "avgt", "sample", "ss" -> Metric.OPERATION_NS;
          default ->
              throw new IllegalArgumentException(
                  "the mode '" + mode + "' is none of thrpt, avgt, sample and ss");
        };
    JsonNode primary = result.path("primaryMetric");
    double factor = factor(metric, primary.path("scoreUnit").asText());
    return scores(primary).stream()
        .map(score -> new JmhFork(metric, score * factor, durationNs(result, score * factor)))
        .toList();
  }

  /** Returns whether a result has the values of each fork. */
  static boolean hasRawData(JsonNode result) {
    JsonNode primary = result.path("primaryMetric");
    return !primary.path("rawData").isEmpty() || !primary.path("rawDataHistogram").isEmpty();
  }

  boolean usable() {
    return Double.isFinite(value) && value > 0;
  }

  private static double factor(Metric metric, String unit) {
    boolean rate = metric == Metric.OPERATIONS_PER_SECOND;
    Matcher parts = (rate ? RATE : TIME).matcher(unit);
    Double ns = parts.matches() ? UNIT_NS.get(parts.group(1)) : null;
    if (ns == null) {
      throw new IllegalArgumentException(
          "the unit '%s' is not like %s, as its mode requires"
              .formatted(unit, rate ? "ops/s" : "us/op"));
    }
    return rate ? 1e9 / ns : ns;
  }

  private static List<Double> scores(JsonNode primary) {
    if (!primary.path("rawData").isEmpty()) {
      return primary.path("rawData").valueStream().map(JmhFork::mean).toList();
    }
    if (!primary.path("rawDataHistogram").isEmpty()) {
      return primary.path("rawDataHistogram").valueStream().map(JmhFork::meanOfSamples).toList();
    }
    return List.of(number(primary.path("score")));
  }

  private static double mean(JsonNode iterations) {
    return iterations.valueStream().mapToDouble(JmhFork::number).average().orElse(Double.NaN);
  }

  /** Each iteration is a list of pairs: a time, and how often it was sampled. */
  private static double meanOfSamples(JsonNode iterations) {
    double sum = 0;
    double count = 0;
    for (JsonNode iteration : iterations) {
      for (JsonNode pair : iteration) {
        sum += number(pair.path(0)) * number(pair.path(1));
        count += number(pair.path(1));
      }
    }
    return sum / count;
  }

  /** JMH writes NaN and the infinities as text. */
  static double number(JsonNode node) {
    return node.isNumber() ? node.doubleValue() : Double.NaN;
  }

  /** A single shot has no configured time: it lasts as long as its score says. */
  private static long durationNs(JsonNode result, double shotNs) {
    Matcher time = DURATION.matcher(result.path("measurementTime").asText());
    double eachNs =
        time.matches() && !result.path("mode").asText().equals("ss")
            ? Long.parseLong(time.group(1)) * UNIT_NS.getOrDefault(time.group(2), 0.0)
            : shotNs;
    return Math.max(1, Math.round(eachNs * result.path("measurementIterations").asInt(1)));
  }
}
