package org.ackmark.results.show.crash;

import java.util.Comparator;
import java.util.function.ToLongFunction;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.LossLabels;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;
import org.ackmark.results.text.Columns;

/** Renders how often the check of a command failed, with a row for each kind of crash. */
final class CheckTable {
  private CheckTable() {}

  static Columns<CrashRow> of(CrashResult result) {
    return Columns.of(
            result.rows().stream().sorted(Comparator.comparing(CrashRow::crashClass)).toList())
        .text("crash", row -> row.crashClass().label())
        .text("on", CrashRow::fileSystem)
        .number("runs", row -> count(row, CrashOutcome::independentRuns))
        .number("states", row -> count(row, CrashOutcome::checked))
        .number("failed", row -> count(row, CrashOutcome::failing))
        .text(
            "loss",
            row -> row.hasVerdict() ? LossLabels.lost(row) : Terms.cell(Terms.INCONCLUSIVE));
  }

  private static String count(CrashRow row, ToLongFunction<CrashOutcome> count) {
    return row.outcome() == null ? "-" : Quantities.number(count.applyAsLong(row.outcome()));
  }
}
