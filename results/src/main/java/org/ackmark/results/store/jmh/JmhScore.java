package org.ackmark.results.store.jmh;

import java.util.Arrays;
import org.apache.commons.statistics.distribution.TDistribution;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The statistics that JMH computes from a benchmark's iterations: the mean, the percentiles and the
 * error. The error is half the width of the 99.9 % confidence interval (Student's t). As in JMH,
 * NaN and infinity are written as JSON strings. Immutable.
 */
public final class JmhScore {
  private static final double CONFIDENCE = 0.999;

  /** With two values JMH gives no error either: the interval would span everything. */
  private static final int MIN_VALUES_FOR_ERROR = 3;

  private static final double[] PERCENTILES = {
    0, 50, 90, 95, 99, 99.9, 99.99, 99.999, 99.9999, 100
  };

  private final double[] sorted;

  /** Creates a score from the values of all iterations of all forks. */
  public JmhScore(double[] values) {
    sorted = values.clone();
    Arrays.sort(sorted);
  }

  /**
   * Sets these statistics in a metric. Its score is the mean of the merged results' scores, because
   * only JMH knows whether a score is a mean, a sum or a maximum of its iterations.
   */
  public void putInto(ObjectNode metric, double[] scores) {
    double score = mean(scores);
    double error = error();
    metric.set("score", number(score));
    metric.set("scoreError", number(error));
    metric.putArray("scoreConfidence").add(number(score - error)).add(number(score + error));
    ObjectNode percentiles = metric.putObject("scorePercentiles");
    for (double percentile : PERCENTILES) {
      percentiles.set(Double.toString(percentile), number(percentile(percentile)));
    }
  }

  double error() {
    int count = sorted.length;
    return count < MIN_VALUES_FOR_ERROR
        ? Double.NaN
        : TDistribution.of(count - 1).inverseSurvivalProbability((1 - CONFIDENCE) / 2)
            * deviation()
            / Math.sqrt(count);
  }

  /** Returns a percentile by the estimator of commons-math, which JMH uses. */
  double percentile(double percentile) {
    if (sorted.length == 0) {
      return Double.NaN;
    }
    double position = percentile * (sorted.length + 1) / 100;
    int below = (int) Math.floor(position);
    if (below < 1) {
      return sorted[0];
    }
    if (below >= sorted.length) {
      return sorted[sorted.length - 1];
    }
    return sorted[below - 1] + (position - below) * (sorted[below] - sorted[below - 1]);
  }

  private double deviation() {
    double mean = mean(sorted);
    double squares = Arrays.stream(sorted).map(value -> (value - mean) * (value - mean)).sum();
    return Math.sqrt(squares / (sorted.length - 1));
  }

  private static double mean(double[] values) {
    return Arrays.stream(values).average().orElse(Double.NaN);
  }

  private static JsonNode number(double value) {
    return Double.isFinite(value)
        ? DoubleNode.valueOf(value)
        : StringNode.valueOf(Double.isNaN(value) ? "NaN" : value > 0 ? "+INF" : "-INF");
  }
}
