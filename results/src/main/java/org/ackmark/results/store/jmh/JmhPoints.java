package org.ackmark.results.store.jmh;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.results.store.json.Redactor;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Names the benchmarks of one JMH result file. Class, method, mode and parameters form the point's
 * variant, as in {@code MapBenchmark.get avgt size=100}, because tables show only the variant. Not
 * thread-safe.
 */
final class JmhPoints {
  private final Redactor redactor = Redactor.ofDirectories(); // a host or user may have any name

  private final Map<String, String> redacted = new HashMap<>();

  /** The parameters of each benchmark, by the benchmark and their redacted text. */
  private final Map<List<String>, Set<String>> originals = new HashMap<>();

  /** Takes all results of the file. */
  JmhPoints(List<ObjectNode> results) {
    for (JsonNode result : results) {
      for (String parameter : parameters(result)) {
        originals.computeIfAbsent(key(result, parameter), _ -> new HashSet<>()).add(parameter);
      }
    }
  }

  Point of(JsonNode result) {
    String benchmark = result.path("benchmark").asString("");
    String mode = result.path("mode").asString("");
    List<String> words = new ArrayList<>(List.of(withoutPackage(benchmark), mode));
    parameters(result).forEach(parameter -> words.add(named(result, parameter)));
    int batch = result.path("measurementBatchSize").asInt(1);
    if (batch != 1) { // the score is that of a whole batch
      words.add("batchSize=" + batch);
    }
    return Point.ofJmh(benchmark, String.join(" ", words), mode, result.path("threads").asInt(1));
  }

  /**
   * Returns a result and, for a {@code @Group}, one for each method. JMH lists methods among the
   * {@code @AuxCounters}, of which more need not be better. But methods have threads of their own,
   * and make up the group's score.
   */
  static List<ObjectNode> withMethods(ObjectNode result) {
    List<ObjectNode> all = new ArrayList<>(List.of(result));
    DoubleSummaryStatistics parts = new DoubleSummaryStatistics();
    JsonNode primary = result.path("primaryMetric");
    for (var it : result.path("secondaryMetrics").properties()) {
      boolean alike = primary.path("scoreUnit").equals(it.getValue().path("scoreUnit"));
      boolean counted = it.getValue().path("score").asDouble(0) > 0; // a method always runs
      if (alike && counted && it.getKey().chars().allMatch(Character::isJavaIdentifierPart)) {
        String name = result.path("benchmark").asString("") + ":" + it.getKey();
        all.add(result.deepCopy().put("benchmark", name).set("primaryMetric", it.getValue()));
        parts.accept(it.getValue().path("score").asDouble(0));
      }
    }
    double score = primary.path("score").asDouble(Double.NaN);
    boolean sum = Math.abs(parts.getSum() - score) <= 0.02 * score; // of rates
    boolean mean = parts.getMin() <= score && score <= parts.getMax(); // of times
    boolean whole = result.path("mode").asString("").equals("thrpt") ? sum : mean;
    boolean threads = parts.getCount() > 1 && parts.getCount() <= result.path("threads").asInt(0);
    return whole && threads ? all : List.of(result);
  }

  private static String withoutPackage(String benchmark) {
    return benchmark.substring(benchmark.lastIndexOf('.', benchmark.lastIndexOf('.') - 1) + 1);
  }

  private static List<String> parameters(JsonNode result) {
    Map<String, String> params = new TreeMap<>();
    result
        .path("params")
        .forEachEntry((name, value) -> params.put(name, name + "=" + value.asString("")));
    return List.copyOf(params.values());
  }

  /**
   * Adds a short hash to values that redaction makes equal, so that each keeps its name wherever it
   * stands in the file. A lone value gets none, because a real secret may change in every run.
   */
  private String named(JsonNode result, String parameter) {
    return originals.get(key(result, parameter)).size() == 1
        ? redacted(parameter)
        : redacted(parameter) + "#" + Fingerprint.shortHash(parameter);
  }

  /** The methods of a group have the parameters of the group. */
  private List<String> key(JsonNode result, String parameter) {
    return List.of(result.path("benchmark").asString("").split(":", 2)[0], redacted(parameter));
  }

  private String redacted(String parameter) {
    return redacted.computeIfAbsent(parameter, it -> redactor.redact(JmhParameter.storable(it)));
  }
}
