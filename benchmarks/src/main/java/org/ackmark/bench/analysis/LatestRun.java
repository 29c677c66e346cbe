package org.ackmark.bench.analysis;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.ackmark.bench.command.Terminal;
import org.ackmark.bench.input.UsageException;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.text.Wrapping;

/** Finds the run that a command means if it names none. */
final class LatestRun {
  private LatestRun() {}

  /**
   * Returns the run with results that started last, and names it on standard error.
   *
   * @throws UsageException if the directory has none
   */
  static Path in(Path runs, Terminal terminal) {
    NavigableMap<Instant, Path> byStart = new TreeMap<>();
    NavigableMap<Instant, Path> empty = new TreeMap<>();
    for (Path run : RunDirectory.entries(runs, Files::isDirectory)) {
      try {
        if (WatchResult.isIn(run)) {
          byStart.put(WatchResult.read(run).startedAt(), run);
        } else if (run.resolve(RunDirectory.OBSERVATIONS).toFile().length() > 0
            || StoredRun.ofCrashesOnly(run)) {
          byStart.put(RunDirectory.open(run).run().startedAt(), run);
        } else if (RunDirectory.isRun(run)) {
          empty.put(RunDirectory.open(run).run().startedAt(), run);
        }
      } catch (ResultsException e) {
        terminal.note("left out " + e.getMessage());
      }
    }
    if (byStart.isEmpty()) {
      throw new UsageException(
          "there is no run in " + runs + "; name one, or start with ackmark run");
    }
    empty
        .tailMap(byStart.lastKey())
        .values()
        .forEach(run -> terminal.note(Wrapping.oneLine("left out " + run + ": it has no results")));
    Path latest = byStart.lastEntry().getValue();
    terminal.err().println(Wrapping.oneLine("Latest run: " + latest));
    return latest;
  }
}
