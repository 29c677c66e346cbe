package org.ackmark.bench.crash;

import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.Lab;
import org.ackmark.bench.crash.lab.NoFileSystemException;
import org.ackmark.bench.crash.lab.StateBudget;
import org.ackmark.bench.crash.lab.TooSlowException;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.verdict.Gap;

/**
 * One step of an {@code ackmark crash} run: one crash-testing technique ({@link Lab}) and the logs
 * or programs to test with it.
 *
 * @param kind the kind of crash; the power loss includes the kernel crash
 * @param fileSystem the file system name to show in those rows
 */
record LabWork<S extends Lab.Subject>(
    String title, Maker<S> lab, List<S> subjects, CrashClass kind, String fileSystem) {
  interface Maker<S extends Lab.Subject> {
    Lab<S> with(long seed, StateBudget budget);
  }

  /** Crashes the subjects. Blocks until all are done. */
  void run(long seed, StateBudget budget, CrashNotes notes)
      throws IOException, InterruptedException {
    if (subjects.isEmpty() || budget.isTimeUp()) {
      return;
    }
    notes.begin(notes.isFirstRound() ? title : title + ", with the time that is left");
    try {
      lab.with(seed, budget).run(subjects, notes);
    } catch (TooSlowException e) {
      // The unchecked state may hold a loss, so the other states must not make a pass.
      withholdPasses(e.gap(), notes);
    } catch (NoFileSystemException e) {
      withholdPasses(e.gap(), notes);
    }
    notes.confirm();
  }

  void withholdPasses(Gap gap, CrashNotes notes) {
    for (S subject : subjects) {
      classes()
          .forEach(
              each -> notes.withholdPass(CrashRow.skipped(subject.log(), each, fileSystem, gap)));
    }
  }

  LabWork<S> only(Predicate<Lab.Subject> wanted) {
    return new LabWork<>(title, lab, subjects.stream().filter(wanted).toList(), kind, fileSystem);
  }

  /** Returns the work for the subjects that lack one of their rows. */
  LabWork<S> missingFrom(List<CrashRow> rows) {
    return only(subject -> !isDone(subject, rows));
  }

  boolean isDone(Lab.Subject subject, List<CrashRow> rows) {
    return rows.stream().filter(row -> isOf(subject, row) && makes(row)).count()
        >= classes().size();
  }

  boolean makes(CrashRow row) {
    return fileSystem.equals(row.fileSystem())
        && subjects.stream().anyMatch(each -> isOf(each, row));
  }

  /** Returns whether a row is about this subject and kind of crash, on any file system. */
  boolean isOf(Lab.Subject subject, CrashRow row) {
    return row.log().variant().equals(subject.label()) && classes().contains(row.crashClass());
  }

  long secondsForVerdicts() {
    return CrashExtent.secondsForVerdicts(kind, subjects);
  }

  private List<CrashClass> classes() {
    return kind == CrashClass.POWER ? List.of(CrashClass.KERNEL, kind) : List.of(kind);
  }
}
