package org.ackmark.bench.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.session.Experiment;
import org.ackmark.bench.session.ExperimentEnd;
import org.ackmark.bench.session.RecordedSession;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.results.Parameters;
import org.ackmark.results.Run;
import org.ackmark.results.RunStatus;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.environment.Kernel;
import org.ackmark.results.files.RunDirectory;

/** Runs one crash lab after another. For one thread, once. */
final class CrashSession implements Experiment {
  private static final int METHOD_VERSION = 1;
  private static final String FAILED = "failed";

  /** Lists the rows that were cut short, which a continued run repeats. */
  private static final String CUT_SHORT = "cut-short.json";

  private final CrashOptions options;
  private final CrashNotes notebook;
  private Recording recording; // null until the first lab can start

  /** The outcome of a run: its folder, its status and its results. */
  record Ended(Path results, RunStatus status, CrashResult result) {}

  private CrashSession(CrashOptions options, CrashNotes notebook) {
    this.options = options;
    this.notebook = notebook;
  }

  /**
   * Carries out a run; see {@link RecordedSession#run}.
   *
   * @param interruption the caller closes it after reporting how the run ended
   * @return the outcome; empty if the doctor refused to time commits, and nothing was recorded
   */
  static Optional<Ended> run(
      CrashOptions options, CrashNotes notebook, RunConsole console, Interruption interruption)
      throws IOException, InterruptedException {
    Labs.require(options);
    CrashSession session = new CrashSession(options, notebook);
    try {
      return RecordedSession.run(options.session(), session, console, interruption)
          .map(recorded -> session.ended(recorded.run()));
    } finally {
      session.keepCutShort();
    }
  }

  private Ended ended(Run run) {
    return new Ended(recording.results().path(), run.status(), keep(run));
  }

  @Override
  public Identity identity() {
    return new Identity(
        METHOD_VERSION,
        "crash",
        Map.of(
            "extent", options.extent().label(),
            "classes", options.classes().stream().sorted().toList(),
            "fileSystems", options.fileSystems()),
        options.seed());
  }

  @Override
  public long neededBytes() {
    return 0; // depends on the duration; a lab reports a full disk
  }

  /** The loss of data does not depend on how busy the machine is, but the cost of commits does. */
  @Override
  public boolean isTimed() {
    return options.costNs() > 0;
  }

  @Override
  public ExperimentEnd measure(Recording recording) throws IOException, InterruptedException {
    this.recording = recording;
    List<LabWork<?>> labs = Labs.of(options, recording.work(), recording.results().file(FAILED));
    recall(recording.results());
    List<CrashRow> earlier = notebook.rows();
    notebook.keptBy(this::keepSoFar);
    keepSoFar();
    Files.deleteIfExists(recording.results().file(CUT_SHORT));
    for (LabWork<?> work : labs) {
      work.run(earlier, notebook);
    }
    return ExperimentEnd.COMPLETE;
  }

  /** Reads the findings of earlier attempts at the run, except those that will be repeated. */
  private void recall(RunDirectory results) {
    List<CrashRow> cutShort =
        results.exists(CUT_SHORT) ? results.list(CUT_SHORT, CrashRow.class) : List.of();
    for (CrashResult earlier : CrashResult.read(results)) {
      List<CrashRow> rows =
          earlier.rows().stream()
              .filter(row -> cutShort.stream().noneMatch(row::isSameCase))
              .toList();
      rows.forEach(notebook::add);
      earlier.failures().stream()
          .filter(failure -> rows.stream().anyMatch(failure::of))
          .forEach(notebook::add);
      earlier.controls().forEach(notebook::add);
    }
    notebook.confirm();
  }

  /** Stores the findings so far, so that a crash of this process loses at most one row. */
  private void keepSoFar() {
    keep(recording.run().ended(RunStatus.INTERRUPTED, "it was ended from outside", Instant.now()));
  }

  private CrashResult keep(Run run) {
    Kernel kernel = recording.environment().kernel();
    CrashResult result =
        CrashResult.of(
            run,
            kernel.name() + " " + kernel.release(),
            run.endedAt(),
            Parameters.none(),
            notebook.rows(),
            notebook.controls(),
            notebook.failures(),
            notebook.costs());
    CrashResult.write(recording.results(), List.of(result));
    return result;
  }

  private void keepCutShort() {
    if (recording != null && !notebook.cutShort().isEmpty()) {
      recording.results().write(CUT_SHORT, notebook.cutShort());
    }
  }
}
