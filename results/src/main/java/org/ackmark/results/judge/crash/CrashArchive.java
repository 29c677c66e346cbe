package org.ackmark.results.judge.crash;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.RunDirectory;

/**
 * The crash test results loaded from earlier runs, for display beside benchmark results. Immutable.
 *
 * @param results the results, newest first
 * @param leftOut one sentence for each result that could not be read
 */
public record CrashArchive(List<CrashResult> results, List<String> leftOut) {
  public CrashArchive {
    results =
        results.stream().sorted(Comparator.comparing(CrashResult::startedAt).reversed()).toList();
    leftOut = List.copyOf(leftOut);
  }

  /** Reads the crash results in the directories, which need not exist. */
  public static CrashArchive under(List<Path> folders) {
    List<CrashResult> results = new ArrayList<>();
    List<String> leftOut = new ArrayList<>();
    for (Path folder : folders) {
      for (Path run :
          RunDirectory.entries(folder, run -> Files.exists(run.resolve(CrashResult.FILE)))) {
        try {
          results.addAll(CrashResult.read(RunDirectory.open(run)));
        } catch (ResultsException e) {
          leftOut.add(e.getMessage());
        }
      }
    }
    return new CrashArchive(results, leftOut);
  }

  /** Returns a copy with more results. They take precedence over results of the same age. */
  public CrashArchive with(List<CrashResult> more) {
    return new CrashArchive(Stream.concat(more.stream(), results.stream()).toList(), leftOut);
  }

  /**
   * Returns the newest conclusive row for each log and kind of crash, renamed to the label that the
   * log has in the run. A row with too few crashes is used only if there is no other.
   */
  public List<CrashResult> of(List<LogInRun> logs) {
    Set<Key> seen = new HashSet<>();
    List<CrashResult> found = new ArrayList<>();
    for (CrashResult result : results) {
      List<CrashResult.Shown> shown = new ArrayList<>();
      for (CrashRow row : result.rows()) {
        logs.stream()
            .filter(log -> log.isCoveredBy(row))
            .filter(log -> decides(row) || !isDecided(Key.of(log, row)))
            .filter(log -> seen.add(Key.of(log, row)))
            .forEach(log -> shown.add(new CrashResult.Shown(row, log.label())));
      }
      if (!shown.isEmpty()) {
        found.add(result.only(shown));
      }
    }
    return found;
  }

  /** Returns a copy in which only these flaws count as known. */
  public CrashArchive accepting(Set<String> flaws) {
    UnaryOperator<CrashRow> judge =
        row ->
            row.knownFlaws() == null || flaws.containsAll(row.knownFlaws())
                ? row
                : row.withKnownFlaws(null);
    return new CrashArchive(
        results.stream().map(it -> it.withRows(it.rows().stream().map(judge).toList())).toList(),
        leftOut);
  }

  private boolean isDecided(Key key) {
    return results.stream()
        .flatMap(result -> result.rows().stream())
        .filter(row -> key.log.isCoveredBy(row) && key.equals(Key.of(key.log, row)))
        .anyMatch(CrashArchive::decides);
  }

  private static boolean decides(CrashRow row) {
    return row.broken() || row.judged().passed();
  }

  private record Key(LogInRun log, CrashClass crashClass, String fileSystem) {
    static Key of(LogInRun log, CrashRow row) {
      return new Key(log, row.crashClass(), row.fileSystem());
    }
  }
}
