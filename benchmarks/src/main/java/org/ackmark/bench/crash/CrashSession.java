package org.ackmark.bench.crash;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ackmark.bench.crash.driver.CostBlocks;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.process.Interruption;
import org.ackmark.bench.session.Experiment;
import org.ackmark.bench.session.ExperimentEnd;
import org.ackmark.bench.session.RecordedSession;
import org.ackmark.bench.session.Recording;
import org.ackmark.bench.session.RunConsole;
import org.ackmark.results.judge.crash.CrashArchive;
import org.ackmark.results.judge.crash.CrashOutcome;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.store.ObservationLog;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;

/**
 * Runs the selected crash tests in sequence and stores their results. Not thread-safe; single use.
 */
final class CrashSession implements Experiment {
  private static final String FAILED = "failed";

  /** Later versions measure the cost of a program alike, so its baselines still apply. */
  private static final int PROGRAM_METHOD_VERSION = 3;

  /** The file that lists interrupted rows, which a resumed run repeats. */
  private static final String CUT_SHORT = "cut-short.json";

  private final CrashOptions options;
  private final CrashNotes notes;
  private final LabSchedule schedule;
  private boolean recalled; // until then, the list of an earlier attempt must stay
  private Recording recording; // null until the first lab can start

  /** The outcome of a run: its directory, its status and its results. */
  record Ended(Path results, RunStatus status, CrashResult result) {}

  private CrashSession(CrashOptions options, CrashNotes notes) {
    this.options = options;
    this.notes = notes;
    this.schedule = new LabSchedule(options, notes, System::nanoTime);
  }

  /**
   * Carries out a run; see {@link RecordedSession#run}.
   *
   * @param interruption the caller closes it after reporting how the run ended
   * @return the outcome; empty if the doctor refused to time commits, and nothing was recorded
   */
  static Optional<Ended> run(
      CrashOptions options, CrashNotes notes, RunConsole console, Interruption interruption)
      throws IOException, InterruptedException {
    Labs.require(options);
    CrashSession session = new CrashSession(options, notes);
    try {
      return RecordedSession.run(options.session(), session, console, interruption)
          .map(recorded -> session.ended(recorded.run()));
    } finally {
      session.keepCutShort(notes.cutShort());
    }
  }

  /** Returns the experiment of a run for a dry run, which only examines it. */
  static Experiment planned(CrashOptions options, CrashNotes notes) throws IOException {
    Labs.require(options);
    return new CrashSession(options, notes);
  }

  private Ended ended(Run run) {
    return new Ended(recording.results().path(), run.status(), keep(run));
  }

  @Override
  public Identity identity() {
    Map<String, Object> profile = new TreeMap<>();
    profile.put("extent", options.extent().label());
    profile.put("classes", options.classes().stream().sorted().toList());
    profile.put("fileSystems", options.fileSystems());
    options
        .cost()
        .ifPresent(cost -> {
          profile.put(StoredRun.DRIVER_COST, new TreeMap<>(cost.profile()));
          profile.put("blocks", cost.blocks());
        });
    int method =
        options.driver().isPresent() ? PROGRAM_METHOD_VERSION : CrashOutcome.METHOD_VERSION;
    return new Identity(method, "crash", profile, options.seed());
  }

  @Override
  public long neededBytes() {
    return 0; // depends on the duration; a lab reports a full disk
  }

  /**
   * Returns whether commits are timed. Their cost depends on how busy the machine is; losses do
   * not.
   */
  @Override
  public boolean isTimed() {
    return options.cost().isPresent();
  }

  @Override
  public List<Arm> arms(RunConsole console) {
    return options.cost().map(CostBlocks::arms).orElse(List.of());
  }

  @Override
  public ExperimentEnd measure(Recording recording) throws IOException, InterruptedException {
    this.recording = recording;
    List<LabWork<?>> labs = Labs.of(options, recording.work(), recording.results().file(FAILED));
    recall(recording.results());
    recalled = true;
    notes.onChange(this::keepSoFar);
    keepSoFar();
    if (options.cost().isPresent()) {
      measureCost(options.cost().get());
    }
    Labs.leftOut(options).ifPresent(why -> notes.begin(RealFileSystems.LEFT_OUT + why));
    schedule.run(labs);
    if (options.session().resume().isEmpty()) {
      notes.groups.unseen().ifPresent(notes::warn);
    }
    Files.deleteIfExists(recording.results().file(CUT_SHORT));
    return ExperimentEnd.COMPLETE;
  }

  /**
   * Stores the blocks as observations, and their sum with the crashes. A resumed run repeats them.
   */
  private void measureCost(CostBlocks cost) throws IOException, InterruptedException {
    notes.begin("measuring commit cost in " + recording.work().path());
    Files.deleteIfExists(recording.results().file(RunDirectory.OBSERVATIONS));
    try (ObservationLog log = recording.results().observationLog()) {
      notes.add(
          cost.measure(
              recording.folder("cost").resolve("files"),
              observation -> {
                log.append(observation);
                notes.progress("block %s of %s".formatted(observation.block() + 1, cost.blocks()));
              }));
    }
  }

  /** Reads the findings of earlier attempts at the run, except those that will be repeated. */
  private void recall(RunDirectory results) {
    List<CrashRow> cutShort =
        results.exists(CUT_SHORT) ? results.list(CUT_SHORT, CrashRow.class) : List.of();
    for (CrashResult earlier :
        new CrashArchive(CrashResult.read(results), List.of())
            .accepting(notes.scope.knownFlaws())
            .results()) {
      List<CrashRow> rows =
          earlier.rows().stream()
              .filter(row -> cutShort.stream().noneMatch(row::isSameCase))
              .toList();
      rows.forEach(notes::add);
      earlier.failures().stream()
          .filter(failure -> rows.stream().anyMatch(failure::of))
          .forEach(notes::add);
      earlier.controls().forEach(notes::add);
      earlier.warnings().forEach(notes::warn);
      earlier.covered().forEach(notes::cover);
    }
    notes.confirm();
  }

  /** Stores the findings so far, so that a crash of this process loses at most one row. */
  private void keepSoFar() {
    keep(
        recording
            .run()
            .ended(RunStatus.INTERRUPTED, "the process was terminated externally", Instant.now()));
    keepCutShort(List.of());
  }

  private CrashResult keep(Run run) {
    CrashResult found = notes.result(run, recording.environment().kernel(), run.endedAt());
    CrashResult result = found.with(options.answer(found, run.status()).verdict());
    CrashResult.write(recording.results(), List.of(result));
    return result;
  }

  private void keepCutShort(List<CrashRow> interrupted) {
    List<CrashRow> rows =
        Stream.concat(interrupted.stream(), schedule.unfinished().stream()).toList();
    if (recalled && (!rows.isEmpty() || recording.results().exists(CUT_SHORT))) {
      recording.results().write(CUT_SHORT, rows);
    }
  }
}
