package org.ackmark.results.show.export;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.show.report.Printout;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.PlainJson;
import tools.jackson.databind.JsonNode;

/** Exports the main table of any stored result, with the field names and values of its JSON. */
final class CsvExporter {
  private CsvExporter() {}

  static String export(List<Printout> results) {
    List<Map<String, Object>> rows = new ArrayList<>();
    for (Printout result : results) {
      for (JsonNode row : PlainJson.MAPPER.readTree(JsonText.pretty(result.rows()))) {
        Map<String, Object> cells = new LinkedHashMap<>(Map.of("run", result.name()));
        flatten("", row, cells);
        result.machine().ifPresent(it -> cells.put("machine", it));
        rows.add(cells);
      }
    }
    // The main figures come before the details.
    Stream<String> fields = rows.stream().flatMap(row -> row.keySet().stream());
    return Csv.table(fields.filter(name -> !name.contains(".")).toList(), rows);
  }

  /** Nested fields get dotted names. Lists, such as time series, fit no cell. */
  private static void flatten(String name, JsonNode node, Map<String, Object> cells) {
    node.properties()
        .forEach(it -> flatten(Phrases.joined(".", name, it.getKey()), it.getValue(), cells));
    if (node.isValueNode() && !node.isNull()) {
      cells.put(name, node.isNumber() ? node.numberValue() : node.asString(""));
    }
  }
}
