package org.ackmark.results.show.export;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes comma-separated values, quoted according to RFC 4180. */
final class Csv {
  /** The leading characters that make a spreadsheet treat a cell as a formula. */
  private static final Pattern FORMULA = Pattern.compile("(?!-\\z)\\s*[-=+@\t\r]");

  private Csv() {}

  /** Returns a header and a line for each row. Fields that {@code first} lacks follow it. */
  static String table(List<String> first, List<Map<String, Object>> rows) {
    Set<String> fields = new LinkedHashSet<>(first);
    rows.forEach(row -> fields.addAll(row.keySet()));
    StringBuilder text = new StringBuilder(line(fields.stream()));
    rows.forEach(row -> text.append(line(fields.stream().map(row::get))));
    return text.toString();
  }

  private static String line(Stream<?> cells) {
    return cells.map(Csv::text).map(Csv::quoted).collect(Collectors.joining(",")) + "\n";
  }

  /** Escapes text so that a spreadsheet does not evaluate it as a formula. */
  private static String text(Object value) {
    String text = Objects.toString(value, "").replaceAll("[\\p{Cc}&&[^\t\r\n]]", " ");
    return !(value instanceof Number) && FORMULA.matcher(text).lookingAt() ? "'" + text : text;
  }

  private static String quoted(String cell) {
    boolean plain = cell.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
    return plain ? cell : '"' + cell.replace("\"", "\"\"") + '"';
  }
}
