package org.ackmark.results.store;

import java.util.List;
import java.util.StringJoiner;
import java.util.TreeMap;
import org.ackmark.results.model.GateQuestion;
import org.ackmark.results.model.RunRequest;
import org.ackmark.results.model.environment.Fingerprint;
import org.ackmark.results.store.jmh.JmhRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Hashes the effective settings of a benchmark profile to 16 hexadecimal digits. Runs with equal
 * hashes measured the same workloads. The hash ignores settings that do not affect the workloads:
 * the name, the description, whether performance figures are reported ({@code figures}), the random
 * seed, the number of measurement rounds, the {@link GateQuestion}, the {@link RunRequest} and the
 * time budget for power-loss tests. Pure.
 */
public final class ProfileHash {
  private static final List<String> NOT_COUNTED =
      List.of(
          "name",
          "description",
          "figures",
          "seed",
          "blocks",
          "powerCutsNs",
          RunRequest.FIELD,
          GateQuestion.MARGIN,
          GateQuestion.TIME_LIMIT,
          GateQuestion.BLOCKS_PER_JVM);

  private ProfileHash() {}

  public static String of(JsonNode profile) {
    // A new benchmark of JMH must not cut the others off from their past.
    JsonNode counted =
        JmhRun.isProfile(profile) ? JsonNodeFactory.instance.objectNode() : profile.deepCopy();
    if (counted instanceof ObjectNode fields) {
      fields.remove(NOT_COUNTED);
    }
    return Fingerprint.hash(canonical(counted));
  }

  /** Returns the JSON text with fields sorted by name and without white space. */
  private static String canonical(JsonNode node) {
    if (node.isObject()) {
      TreeMap<String, String> sorted = new TreeMap<>();
      node.properties().forEach(field -> sorted.put(field.getKey(), canonical(field.getValue())));
      StringJoiner text = new StringJoiner(",", "{", "}");
      sorted.forEach((name, value) -> text.add("\"" + name + "\":" + value));
      return text.toString();
    }
    if (node.isArray()) {
      StringJoiner text = new StringJoiner(",", "[", "]");
      node.forEach(element -> text.add(canonical(element)));
      return text.toString();
    }
    return node.toString();
  }
}
