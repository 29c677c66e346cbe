package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.Cost;
import org.ackmark.results.Quantities;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.TableStyle;

/** A table column for the CPU time or network bytes per commit, summed over all replicas. */
record QuorumUsage(
    String head, String meaning, Function<Summary, Double> value, Function<Double, String> words) {
  private static final QuorumUsage CPU =
      new QuorumUsage(
          "CPU/op",
          "CPU time of all replicas and the writers for each acknowledged write.",
          summary -> summary.cost().cpuNsPerCommit(),
          Quantities::time);

  private static final QuorumUsage WIRE =
      new QuorumUsage(
          "wire/op",
          "Bytes sent between all replicas for each acknowledged write, without TCP and IP"
              + " headers.",
          summary -> summary.metrics().get(Cost.WIRE_BYTES_PER_COMMIT),
          bytes -> Quantities.size(Math.round(bytes)));

  /** Returns those that any of the summaries has. */
  static List<QuorumUsage> of(List<Summary> summaries) {
    return Stream.of(CPU, WIRE)
        .filter(usage -> summaries.stream().anyMatch(it -> usage.value.apply(it) != null))
        .toList();
  }

  /**
   * Returns a table with columns for each level, after a blank line; empty if there are no usages.
   *
   * @param rows the columns that name the rows
   * @param levels weakest first, which is dropped first if the line is too short
   * @param measured returns the summary of a row and a level; null if there is none
   */
  static <R> List<String> table(
      List<QuorumUsage> usages,
      Columns<R> rows,
      List<String> levels,
      BiFunction<R, String, Summary> measured,
      TableStyle style) {
    if (usages.isEmpty()) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    for (String level : levels) {
      for (QuorumUsage usage : usages) {
        rows.number(level, usage.head, row -> usage.cell(measured.apply(row, level)));
        names.add(Columns.name(level, usage.head));
      }
    }
    rows.leastNeeded(names.subList(0, names.size() - usages.size()).toArray(String[]::new));
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(rows.marked(_ -> "").lines(style));
    return lines;
  }

  private String cell(Summary summary) {
    if (summary == null) {
      return "";
    }
    Double known = value.apply(summary);
    return known == null ? Quantities.NONE : words.apply(known);
  }
}
