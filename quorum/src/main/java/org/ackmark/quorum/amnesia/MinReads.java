package org.ackmark.quorum.amnesia;

import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.IntFunction;

/**
 * Formats the results of simulated replica crashes as tables. Each cell shows the smallest read
 * quorum R with which no read misses an acknowledged write.
 */
final class MinReads {
  private MinReads() {}

  /** The result for one N, W and R, and for the number that the columns show. */
  record Result(int n, int w, int column, int r, boolean safe, boolean asPredicted) {}

  /**
   * Formats one table for each N, with a row for each W and columns from 0. An exclamation mark
   * shows a result that was not predicted.
   *
   * @param column the name of the number in the columns
   */
  static String render(String column, List<Result> results) {
    StringBuilder text = new StringBuilder();
    int maxN = results.stream().mapToInt(Result::n).max().orElse(0);
    for (int n = 1; n <= maxN; n++) {
      text.append("\nN = ").append(n).append('\n');
      text.append(row("W \\ " + column, n, String::valueOf));
      for (int w = 1; w <= n; w++) {
        List<Result> ofRow = ofRow(results, n, w);
        text.append(row(String.valueOf(w), n, number -> cell(ofRow, number)));
      }
    }
    return text.toString();
  }

  private static List<Result> ofRow(List<Result> results, int n, int w) {
    return results.stream().filter(each -> each.n == n && each.w == w).toList();
  }

  private static String cell(List<Result> ofRow, int column) {
    List<Result> here = ofRow.stream().filter(each -> each.column == column).toList();
    if (here.isEmpty()) {
      return "";
    }
    OptionalInt min = here.stream().filter(Result::safe).mapToInt(Result::r).min();
    String name = min.isPresent() ? String.valueOf(min.getAsInt()) : "-";
    return here.stream().allMatch(Result::asPredicted) ? name : name + "!";
  }

  private static String row(String head, int lastColumn, IntFunction<String> cell) {
    StringBuilder row = new StringBuilder(String.format(Locale.ROOT, "%7s", head));
    for (int column = 0; column <= lastColumn; column++) {
      row.append(String.format(Locale.ROOT, "%5s", cell.apply(column)));
    }
    return row.append('\n').toString();
  }
}
