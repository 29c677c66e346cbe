package org.ackmark.bench.crash;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.TooSlowException;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;

/**
 * One step of an {@code ackmark crash} run: one crash-testing technique ({@link Lab}) and the logs
 * or programs to test with it.
 *
 * @param classes the kinds of crash for which each log or program gets a row in the results; may be
 *     empty
 * @param fileSystem the file system name to show in those rows
 */
record LabWork<S extends Lab.Subject>(
    String title, Lab<S> lab, List<S> subjects, Set<CrashClass> classes, String fileSystem) {
  /** Crashes the subjects for which a row is missing. Blocks until all are done. */
  void run(List<CrashRow> rows, CrashNotes notes) throws IOException, InterruptedException {
    List<S> rest = subjects.stream().filter(subject -> !isDone(subject, rows)).toList();
    if (!rest.isEmpty()) {
      notes.begin(title);
      try {
        lab.run(rest, notes);
      } catch (TooSlowException e) {
        if (classes.isEmpty()) {
          throw e;
        }
        // The unchecked state may hold a loss, so the other states must not make a pass.
        for (S subject : rest) {
          classes.forEach(each ->
              notes.withholdPass(CrashRow.skipped(subject.log(), each, fileSystem, e.gap())));
        }
      }
      notes.confirm();
    }
  }

  private boolean isDone(S subject, List<CrashRow> rows) {
    long done =
        rows.stream()
            .filter(row -> row.log().variant().equals(subject.label()))
            .filter(row -> fileSystem.equals(row.fileSystem()))
            .filter(row -> classes.contains(row.crashClass()))
            .count();
    return !classes.isEmpty() && done >= classes.size();
  }
}
