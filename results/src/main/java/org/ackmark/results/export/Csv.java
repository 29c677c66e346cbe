package org.ackmark.results.export;

import java.util.List;
import java.util.stream.Collectors;

/** Writes comma-separated values, quoted according to RFC 4180. */
final class Csv {
  /** The leading characters that make a spreadsheet treat a cell as a formula. */
  private static final String FORMULA = "=+-@\t\r";

  private Csv() {}

  static String line(List<String> cells) {
    return cells.stream().map(Csv::quoted).collect(Collectors.joining(",")) + "\n";
  }

  /** Escapes text so that a spreadsheet does not evaluate it as a formula. */
  static String text(String text) {
    return !text.isEmpty() && FORMULA.indexOf(text.charAt(0)) >= 0 ? "'" + text : text;
  }

  private static String quoted(String cell) {
    boolean plain = cell.chars().noneMatch(c -> c == ',' || c == '"' || c == '\n' || c == '\r');
    return plain ? cell : '"' + cell.replace("\"", "\"\"") + '"';
  }
}
