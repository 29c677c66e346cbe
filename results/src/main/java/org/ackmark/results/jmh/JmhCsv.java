package org.ackmark.results.jmh;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.results.ResultsException;
import org.ackmark.results.json.JsonReader;

/** Reads the files of {@code -rf csv} and {@code -rf scsv} as JMH's JSON without raw data. */
final class JmhCsv {
  private static final List<String> NEEDED =
      List.of("Benchmark", "Mode", "Threads", "Score", "Unit");
  private static final String OUTSIDE_QUOTES = "(?=(?:[^\"]*+\"[^\"]*+\")*+[^\"]*$)";

  /** JMH writes the locale's decimal sign and six decimals, so 1,234 is some other program's. */
  private static final String SCORE =
      "NaN|(?![1-9]\\d{0,2},\\d{3}$)-?\\d+([.,]\\d+)?([eE][-+]?\\d+)?";

  private JmhCsv() {}

  static List<ObjectNode> read(Path file) {
    String[] lines = new String(JsonReader.textOf(file), StandardCharsets.UTF_8).split("\\R", -1);
    Pattern separator = Pattern.compile((lines[0].contains(";") ? ";" : ",") + OUTSIDE_QUOTES);
    List<String> head = cells(separator, lines[0].replace("\uFEFF", ""));
    if (!head.containsAll(NEEDED)) {
      throw new ResultsException(file, "not JSON, nor CSV with " + String.join(", ", NEEDED));
    }
    List<ObjectNode> results = new ArrayList<>();
    for (int i = 1; i < lines.length; i++) {
      List<String> row = cells(separator, lines[i]);
      UnaryOperator<String> cell = name -> row.get(head.indexOf(name));
      boolean whole = row.size() == head.size() && cell.apply("Threads").matches("\\d{1,9}");
      if (whole && cell.apply("Score").matches(SCORE)) {
        add(head, cell, results);
      } else if (!row.stream().allMatch(String::isEmpty)) {
        String needs = whole ? "a score such as 1234.5" : head.size() + " cells, with the threads";
        throw new ResultsException(file, i + 1, "this row of CSV needs " + needs);
      }
    }
    return results;
  }

  private static List<String> cells(Pattern separator, String line) {
    return Stream.of(separator.split(line, -1))
        .map(cell -> cell.strip().replaceAll("^\"|\"$", "").replace("\"\"", "\"").strip())
        .toList();
  }

  /** A secondary metric is named BENCHMARK:METRIC, and follows the row of its benchmark. */
  private static void add(List<String> head, UnaryOperator<String> cell, List<ObjectNode> results) {
    String[] name = cell.apply("Benchmark").split(":", 2);
    ObjectNode result = JsonNodeFactory.instance.objectNode().put("benchmark", name[0]);
    result.put("mode", cell.apply("Mode")).put("threads", Integer.parseInt(cell.apply("Threads")));
    ObjectNode params = result.putObject("params");
    head.stream()
        .filter(it -> it.startsWith("Param: ") && !cell.apply(it).isEmpty())
        .forEach(it -> params.put(it.replace("Param: ", ""), cell.apply(it)));
    ObjectNode metric = result.putObject("primaryMetric").put("scoreUnit", cell.apply("Unit"));
    metric.put("score", Double.parseDouble(cell.apply("Score").replace(',', '.')));
    if (name.length == 1) {
      results.add(result);
    } else if (!results.isEmpty()) {
      results.getLast().withObjectProperty("secondaryMetrics").set(name[1], metric);
    }
  }
}
