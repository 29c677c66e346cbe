package org.ackmark.results.store.jmh;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.model.Metric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The score of one JVM in a JMH result. Iterations in one JVM share its compiled code and heap
 * layout, so only forks are independent samples.
 *
 * @param value the mean over the fork, in operations per second or in nanoseconds per operation
 * @param durationNs the time of its measured iterations, as configured
 * @param failure why the value can't be used; null if it can
 */
record JmhFork(Metric metric, double value, long durationNs, String failure) {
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
    String mode = result.path("mode").asString("");
    Metric metric =
        switch (mode) {
          case "thrpt" -> Metric.OPERATIONS_PER_SECOND;
          case "avgt", "sample", "ss" -> Metric.OPERATION_NS;
          default ->
              throw new IllegalArgumentException(
                  "the mode '" + mode + "' is none of thrpt, avgt, sample and ss");
        };
    JsonNode primary = result.path("primaryMetric");
    double factor = factor(metric, primary.path("scoreUnit").asString(""));
    JsonNode raw = rawData(result);
    List<JmhFork> forks = new ArrayList<>();
    for (int i = 0; i < Math.max(1, raw.size()); i++) {
      double value = factor * (raw.isEmpty() ? number(primary.path("score")) : mean(raw.get(i)));
      String cut = cutShort(raw.path(i), result.path("measurementIterations"), "iterations");
      String failure = Double.isFinite(value) && value > 0 ? cut : "JMH recorded no score above 0";
      forks.add(new JmhFork(metric, value, durationNs(result, value), failure));
    }
    Optional.ofNullable(cutShort(raw, result.path("forks"), "forks"))
        .ifPresent(failure -> forks.add(new JmhFork(metric, Double.NaN, 1, failure)));
    return forks;
  }

  /** If a benchmark throws, JMH keeps what it has measured until then, and exits with 0. */
  private static String cutShort(JsonNode found, JsonNode declared, String what) {
    boolean whole = found.isEmpty() || found.size() >= declared.asInt(0);
    return whole
        ? null
        : "JMH recorded only %s of %s %s; with -foe true it stops at the cause"
            .formatted(found.size(), declared, what);
  }

  /** Replaces the samples of each iteration by the mean of its fork, to save their memory. */
  static ObjectNode withoutSamples(ObjectNode result) {
    for (JsonNode fork : result.at("/primaryMetric/rawDataHistogram")) {
      double mean = mean(fork);
      for (int i = 0; fork instanceof ArrayNode iterations && i < fork.size(); i++) {
        iterations.set(i, mean);
      }
    }
    return result;
  }

  /** Returns the iterations of each fork; empty if the result has only a score. */
  static JsonNode rawData(JsonNode result) {
    JsonNode primary = result.path("primaryMetric");
    return primary.path(primary.path("rawData").isEmpty() ? "rawDataHistogram" : "rawData");
  }

  private static double factor(Metric metric, String unit) {
    boolean rate = metric == Metric.OPERATIONS_PER_SECOND;
    Matcher parts = (rate ? RATE : TIME).matcher(unit.replace("sec", "s"));
    Double ns = parts.matches() ? UNIT_NS.get(parts.group(1)) : null;
    if (ns == null) {
      throw new IllegalArgumentException(
          "the unit '%s' is not like %s, as its mode requires"
              .formatted(unit, rate ? "ops/s" : "us/op"));
    }
    return rate ? 1e9 / ns : ns;
  }

  private static double mean(JsonNode iterations) {
    return iterations.path(0).isArray()
        ? meanOfSamples(iterations)
        : iterations.valueStream().mapToDouble(JmhFork::number).average().orElse(Double.NaN);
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
    return node.doubleValue(Double.NaN);
  }

  /** A single shot has no configured time: it lasts as long as its score says. */
  private static long durationNs(JsonNode result, double shotNs) {
    Matcher time = DURATION.matcher(result.path("measurementTime").asString(""));
    double eachNs =
        time.matches() && !result.path("mode").asString("").equals("ss")
            ? Long.parseLong(time.group(1)) * UNIT_NS.getOrDefault(time.group(2), 0.0)
            : shotNs;
    return Math.max(1, Math.round(eachNs * result.path("measurementIterations").asInt(1)));
  }
}
