package org.ackmark.results.judge.crash;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.SyncDoubts;
import org.ackmark.results.model.Finding;

/**
 * Maps the name of each log in a benchmark run to the data loss that crash tests measured for that
 * log. Immutable.
 *
 * @param results the crash test results from which the losses are taken
 * @param syncsDropped whether the measured directory drops syncs, unlike the disk of a crash test
 */
public record Losses(List<CrashResult> results, boolean syncsDropped) {
  private static final Losses UNKNOWN = new Losses(List.of());

  public Losses {
    results = List.copyOf(results);
  }

  public Losses(List<CrashResult> results) {
    this(results, false);
  }

  /** Returns these losses for a directory with the given findings of the doctor. */
  public Losses on(List<Finding> findings) {
    return new Losses(results, SyncDoubts.of(findings).dropped().isPresent());
  }

  /** Returns a copy without the passes that say nothing about a load. */
  public Losses under(MeasuredLoad load) {
    Predicate<CrashRow> applies = row -> load.gap(row).isEmpty();
    return new Losses(
        results.stream()
            .map(it -> it.withRows(it.rows().stream().filter(applies).toList()))
            .toList(),
        syncsDropped);
  }

  public static Losses unknown() {
    return UNKNOWN;
  }

  /**
   * Returns the most relevant row for a log: a violated guarantee if there is one, otherwise the
   * worst power loss. A simulated power loss is used only if there is no real one.
   */
  public Optional<CrashRow> of(String variant) {
    return broken(variant)
        .or(() -> rows(variant).filter(row -> row.knownFlaws() != null).findFirst())
        .or(() ->
            rows(variant)
                .filter(CrashRow::hasVerdict)
                .filter(CrashRow::cutsPower)
                .min(
                    Comparator.comparing(CrashRow::crashClass)
                        .thenComparingLong(row -> -row.outcome().lostBytes().max())));
  }

  /**
   * Returns the first row in which the log violated a guarantee, in any kind of crash; known flaws
   * do not count.
   */
  public Optional<CrashRow> broken(String variant) {
    return rows(variant).filter(CrashRow::fails).findFirst();
  }

  /** Returns the rows of a log, for all kinds of crash. */
  public Stream<CrashRow> rows(String variant) {
    return results.stream()
        .flatMap(result -> result.rows().stream())
        .filter(row -> row.log().variant().equals(variant));
  }
}
