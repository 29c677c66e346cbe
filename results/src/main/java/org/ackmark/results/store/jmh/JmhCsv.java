package org.ackmark.results.store.jmh;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.CodingErrorAction;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.json.JsonReader;
import org.ackmark.results.text.Unicode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Reads the files of {@code -rf csv} and {@code -rf scsv} as JMH's JSON without raw data. */
final class JmhCsv {
  private static final List<String> NEEDED =
      List.of("Benchmark", "Mode", "Threads", "Score", "Unit");

  /** A cell, quoted or not, and what ends it. The separator takes the place of each @. */
  private static final String CELL =
      "\\G(?:\\h*+\"((?:[^\"]++|\"\")*+)\"\\h*+|([^@\r\n]*+))(@|\r\n?|\n|\\z)";

  /** Half a unit in the sixth decimal. */
  private static final double ROUNDING = 5e-7;

  /** JMH writes the locale's decimal sign and six decimals, so 1,234 is some other program's. */
  private static final String SCORE =
      "NaN|(?![1-9]\\d{0,2},\\d{3}$)-?\\d+([.,]\\d+)?([eE][-+]?\\d+)?";

  private JmhCsv() {}

  static List<ObjectNode> read(Path file) {
    List<List<String>> rows = rows(text(file));
    List<String> head = rows.getFirst().stream().map(String::strip).toList();
    if (!head.containsAll(NEEDED)) {
      throw new ResultsException(file, "not JSON, nor CSV with " + String.join(", ", NEEDED));
    }
    List<ObjectNode> results = new ArrayList<>();
    for (int i = 1; i < rows.size(); i++) {
      List<String> row = rows.get(i);
      UnaryOperator<String> cell =
          name ->
              NEEDED.contains(name)
                  ? row.get(head.indexOf(name)).strip()
                  : row.get(head.indexOf(name));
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

  private static String text(Path file) {
    try {
      return Unicode.text(JsonReader.textOf(file), CodingErrorAction.REPORT);
    } catch (IOException e) {
      throw new ResultsException(file, 0, "not UTF-8 text; save it as UTF-8", e);
    }
  }

  private static List<List<String>> rows(String text) {
    String separator = text.lines().limit(1).anyMatch(it -> it.contains(";")) ? ";" : ",";
    Matcher cell = Pattern.compile(CELL.replace("@", separator)).matcher(text);
    List<List<String>> rows = new ArrayList<>();
    for (boolean begins = true; cell.find(); begins = !cell.group(3).equals(separator)) {
      if (begins) {
        rows.add(new ArrayList<>());
      }
      rows.getLast()
          .add(cell.group(1) == null ? cell.group(2).strip() : cell.group(1).replace("\"\"", "\""));
    }
    return rows;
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
    double score = Double.parseDouble(cell.apply("Score").replace(',', '.'));
    metric.put("score", score);
    if (score > ROUNDING
        && score < 0.001
        && BigDecimal.valueOf(score).stripTrailingZeros().scale() <= 6) {
      metric.put(Metric.ROUNDING_PERCENT.label(), 200 * ROUNDING / (score - ROUNDING));
    }
    if (name.length == 1) {
      results.add(result);
    } else if (!results.isEmpty()) {
      results.getLast().withObjectProperty("secondaryMetrics").set(name[1], metric);
    }
  }
}
