package org.ackmark.bench.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.results.model.Metric;
import org.ackmark.results.store.jmh.JmhResults;
import org.ackmark.results.store.json.PlainJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.DoubleNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Corrects JMH's throughput score for the time in which the benchmark's writers were idle. JMH
 * divides the number of operations by the full duration of the iteration. However, the writers stop
 * early if they reach the limit on bytes written, and they pause while another benchmark JVM takes
 * its turn. The correction factor is saved as a secondary metric.
 */
final class ScoreCorrection {

  private ScoreCorrection() {}

  /**
   * Corrects the one result in JMH's file if the writers were idle, or also waited for turns or a
   * last sync.
   */
  static void apply(Path file, TrialResult result, boolean alsoWaited) throws IOException {
    double operations = result.readings().operations();
    double activeNs = result.readings().count(Metric.ACTIVE_NS);
    boolean rested = alsoWaited || result.readings().count(Metric.ENDED_AT_BYTES) == 1;
    if (activeNs > 0 && result.readings().get(Metric.SCORE) > 0) {
      // Also 1 is stored, because only a metric that all blocks have is merged.
      double factor =
          !rested ? 1 : operations * 1e9 / activeNs / result.readings().get(Metric.SCORE);
      List<ObjectNode> all = JmhResults.read(file);
      all.forEach(one -> correct(one, factor));
      Files.write(file, PlainJson.MAPPER.writeValueAsBytes(all));
    }
  }

  private static void correct(ObjectNode result, double factor) {
    ObjectNode metric = (ObjectNode) result.get("primaryMetric");
    for (String field : new String[] {"score", "scoreConfidence", "scorePercentiles", "rawData"}) {
      metric.replace(field, times(metric.get(field), factor));
    }
    ObjectNode secondary = (ObjectNode) result.get("secondaryMetrics");
    ObjectNode correction = secondary.withObject(Metric.SCORE_CORRECTION.label());
    correction.setAll((ObjectNode) secondary.get(Metric.ACTIVE_NS.label()).deepCopy());
    correction.put("score", factor).put("scoreUnit", Metric.SCORE_CORRECTION.unit());
    correction.putObject("scorePercentiles").put("50.0", factor);
    correction.putArray("rawData").addArray().add(factor);
  }

  /** Multiplies every number by the factor; texts such as "NaN" stay. */
  private static JsonNode times(JsonNode node, double factor) {
    return switch (node) {
      case ObjectNode object -> {
        object.properties().forEach(e -> e.setValue(times(e.getValue(), factor)));
        yield object;
      }
      case ArrayNode array -> {
        for (int i = 0; i < array.size(); i++) {
          array.set(i, times(array.get(i), factor));
        }
        yield array;
      }
      case JsonNode number when number.isNumber() ->
          DoubleNode.valueOf(number.doubleValue() * factor);
      default -> node;
    };
  }
}
