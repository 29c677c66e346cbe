package org.ackmark.bench.cli;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

/** Compares output with a released one, to which it may only add. */
final class Additions {
  private Additions() {}

  /** Returns the path and type of each field of a JSON text, one per line. */
  static String fields(String json) throws IOException {
    Set<String> fields = new TreeSet<>();
    leaves(
        "",
        new JsonMapper().readTree(json),
        (path, value) ->
            fields.add(path.replaceAll("\\[\\d+]", "[]") + " " + value.getNodeType() + "\n"));
    return String.join("", fields);
  }

  /** Returns the values of a released JSON text that are gone or have changed. */
  static List<String> lostValues(String released, String present) throws IOException {
    Set<String> lost = values(released);
    lost.removeAll(values(present));
    return List.copyOf(lost);
  }

  /**
   * Returns the released lines that are gone or have changed. A line may gain columns at its end.
   */
  static List<String> lostLines(String released, String present) {
    List<String> lines = present.lines().toList();
    List<String> lost = new ArrayList<>();
    int next = 0;
    for (String line : released.lines().toList()) {
      OptionalInt found =
          IntStream.range(next, lines.size())
              .filter(i -> continues(lines.get(i), line))
              .findFirst();
      if (found.isPresent()) {
        next = found.getAsInt() + 1;
      } else {
        lost.add(line);
      }
    }
    return lost;
  }

  private static boolean continues(String line, String start) {
    return line.startsWith(start) && line.substring(start.length()).matches("([,\\s].*)?");
  }

  private static Set<String> values(String json) throws IOException {
    Set<String> values = new TreeSet<>();
    leaves("", new JsonMapper().readTree(json), (path, value) -> values.add(path + " " + value));
    return values;
  }

  private static void leaves(String path, JsonNode node, BiConsumer<String, JsonNode> leaf) {
    if (node.isObject()) {
      node.properties()
          .forEach(field -> leaves(path + "." + field.getKey(), field.getValue(), leaf));
    } else if (node.isArray()) {
      leaf.accept(path, JsonNodeFactory.instance.arrayNode()); // an empty list is a field too
      for (int i = 0; i < node.size(); i++) {
        leaves(path + "[" + i + "]", node.get(i), leaf);
      }
    } else if (!node.isNull()) {
      leaf.accept(path, node);
    }
  }
}
