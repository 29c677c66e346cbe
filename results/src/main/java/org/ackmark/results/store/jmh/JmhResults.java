package org.ackmark.results.store.jmh;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.json.JsonReader;
import org.ackmark.results.text.Unicode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and merges JMH's JSON result files, which list one result per benchmark and parameter set.
 *
 * <p>Ackmark starts JMH separately for each measurement, so a repeated benchmark produces several
 * results with the same name and parameters. JMH viewers would show only one of these results. This
 * class therefore merges them, as if JMH had run the benchmark once. Results of one JVM become the
 * iterations of one fork.
 */
public final class JmhResults {
  /** The fields that viewers ignore when they identify a result. */
  private static final List<String> NOT_IN_KEY =
      List.of("forks", "jvm", "jvmArgs", "measurementTime", "primaryMetric", "secondaryMetrics");

  /** It also fits JMH's text table, which is then refused without a parser's message. */
  private static final String CSV = "(?s)([^\\[{\r\n]*[,;])?\\W*Benchmark.*";

  private JmhResults() {}

  /**
   * Merges the results in the files; throws a ResultsException for a file that JMH did not write.
   */
  public static ArrayNode merged(List<Path> files) {
    List<ObjectNode> all = files.stream().flatMap(file -> read(file).stream()).toList();
    ArrayNode merged = JsonNodeFactory.instance.arrayNode();
    Groups.by(all, JmhResults::key).values().forEach(group -> merged.addAll(joined(group)));
    return merged;
  }

  /**
   * Returns the results of one file. JMH writes {@code "NaN"} as text where it has too few values
   * for an error; that is kept.
   *
   * @throws ResultsException if it is not what JMH writes
   */
  public static List<ObjectNode> read(Path file) {
    return read(file, UnaryOperator.identity());
  }

  /** Reads JSON or CSV, and keeps only what {@code kept} makes of each result of JSON. */
  static List<ObjectNode> read(Path file, UnaryOperator<ObjectNode> kept) {
    if (start(file).matches(CSV)) {
      return JmhCsv.read(file);
    }
    List<ObjectNode> all = new ArrayList<>();
    JsonReader.elements(
        file, "JMH results", it -> all.add(kept.apply(checked(file, all.size(), it))));
    return all;
  }

  /** Returns whether a file begins like JMH's JSON or CSV. */
  public static boolean areIn(Path file) {
    return start(file).matches(CSV + "|.*\"benchmark\".*\"mode\".*");
  }

  private static String start(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      return Unicode.text(in.readNBytes(4096), CodingErrorAction.REPLACE); // may cut a character
    } catch (IOException _) {
      return ""; // reading it will report the error
    }
  }

  private static ObjectNode checked(Path file, int index, JsonNode element) {
    if (element instanceof ObjectNode result
        && result.path("benchmark").isString()
        && result.path("mode").isString()
        && isMetric(result.path("primaryMetric"))) {
      return result;
    }
    throw new ResultsException(
        file, "[" + index + "] is not a JMH result: benchmark, mode or primaryMetric is missing");
  }

  private static boolean isMetric(JsonNode metric) {
    JsonNode score = metric.path("score");
    return (score.isNumber() || score.isString()) && metric.path("scoreUnit").isString();
  }

  /** Returns a key that is equal for results that belong together. */
  private static JsonNode key(ObjectNode result) {
    return result.deepCopy().remove(NOT_IN_KEY);
  }

  /**
   * Returns one merged result, or the group unchanged if it has no raw value for each iteration.
   */
  private static List<ObjectNode> joined(List<ObjectNode> group) {
    boolean joinable =
        group.size() > 1 && group.stream().allMatch(r -> r.at("/primaryMetric/rawData").isArray());
    return joinable ? List.of(join(group)) : group;
  }

  private static ObjectNode join(List<ObjectNode> group) {
    ObjectNode joined = group.getFirst().deepCopy();
    List<List<ObjectNode>> jvms = List.copyOf(Groups.by(group, JmhResults::jvm).values());
    int forks =
        jvms.stream().mapToInt(it -> Math.max(1, it.getFirst().path("forks").asInt(0))).sum();
    joined.put("forks", jvms.size() == 1 ? joined.path("forks").asInt(0) : forks);
    joined.put(
        "measurementIterations",
        joined.path("measurementIterations").asInt(1)
            * jvms.stream().mapToInt(List::size).min().orElseThrow());
    if (joined.has("jvmArgs")) {
      joined.set("jvmArgs", commonArguments(group));
    }
    joined.set("primaryMetric", joinMetric(group, "/primaryMetric"));
    joinSecondary(joined, group);
    return joined;
  }

  /** Returns the JVM arguments common to all results, which omits those such as output paths. */
  private static ArrayNode commonArguments(List<ObjectNode> group) {
    ArrayNode common = JsonNodeFactory.instance.arrayNode();
    for (JsonNode argument : group.getFirst().path("jvmArgs")) {
      if (group.stream()
          .allMatch(result -> result.path("jvmArgs").valueStream().anyMatch(argument::equals))) {
        common.add(argument);
      }
    }
    return common;
  }

  private static void joinSecondary(ObjectNode joined, List<ObjectNode> group) {
    ObjectNode secondary = JsonNodeFactory.instance.objectNode();
    for (var metric : group.getFirst().path("secondaryMetrics").properties()) {
      String name = metric.getKey().replace("~", "~0").replace("/", "~1");
      if (metrics(group, "/secondaryMetrics/" + name).size() == group.size()) {
        secondary.set(metric.getKey(), joinMetric(group, "/secondaryMetrics/" + name));
      }
    }
    joined.set("secondaryMetrics", secondary);
  }

  private static List<JsonNode> metrics(List<ObjectNode> group, String pointer) {
    return group.stream().map(r -> r.at(pointer)).filter(JsonNode::isObject).toList();
  }

  private static Object jvm(ObjectNode result) {
    JsonNode start = result.at("/secondaryMetrics/" + Metric.JVM_STARTED_AT_MS.label() + "/score");
    return start.isNumber() ? start : new Object();
  }

  private static ObjectNode joinMetric(List<ObjectNode> group, String pointer) {
    List<JsonNode> parts = metrics(group, pointer);
    ObjectNode metric = (ObjectNode) parts.getFirst().deepCopy();
    ArrayNode forks = JsonNodeFactory.instance.arrayNode();
    for (List<ObjectNode> ofJvm : Groups.by(group, JmhResults::jvm).values()) {
      Stream<JsonNode> raw =
          ofJvm.stream().flatMap(it -> it.at(pointer + "/rawData").valueStream());
      if (ofJvm.size() == 1) {
        raw.forEach(forks::add);
      } else {
        raw.flatMap(JsonNode::valueStream).forEach(forks.addArray()::add);
      }
    }
    double[] scores =
        parts.stream().mapToDouble(part -> JmhFork.number(part.path("score"))).toArray();
    new JmhScore(values(forks)).putInto(metric, scores);
    metric.set("rawData", forks);
    return metric;
  }

  private static double[] values(ArrayNode forks) {
    return forks
        .valueStream()
        .flatMap(JsonNode::valueStream)
        .mapToDouble(JmhFork::number)
        .toArray();
  }
}
