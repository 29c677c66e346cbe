package org.ackmark.bench.crash.power;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.OperationHistory;
import org.ackmark.bench.crash.driver.OutsideFiles;
import org.ackmark.bench.crash.driver.RehearsedDriver;
import org.ackmark.bench.crash.driver.WatchedDriver;
import org.ackmark.bench.crash.lab.CrashNotes;
import org.ackmark.bench.crash.lab.WakeUpDelay;
import org.ackmark.bench.crash.power.CrashState.Shape;
import org.ackmark.bench.crash.step.StepSample;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.process.Tasks;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.bench.trace.DirectoryListing;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.RecordedCalls;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.verdict.Gap;
import org.ackmark.results.model.Phrases;

/**
 * Records successive runs of a crash test driver. Each run starts from the files created by the
 * driver's prepare step. Not thread-safe.
 *
 * @param recorded the number of runs so far
 * @param continues whether the prepared files are those that a crash has left
 */
@RecordBuilder
record DriverRuns(
    RehearsedDriver rehearsed,
    PowerHarness harness,
    TestedFileSystem prepared,
    DirectoryListing preparedFiles,
    Map<String, String> held,
    AtomicInteger recorded,
    boolean continues)
    implements FaultedRuns, ShortRuns, DriverRunsBuilder.With {
  private static final int NAMED_FILES = 5;
  private static final long MIN_FREE_BYTES = 1 << 20;
  private static final String DISK_FULL = "No space left on device"; // the text of strerror(3)

  /** Lets the driver prepare its files, which are synced. */
  static DriverRuns of(Driver driver, PowerHarness harness)
      throws IOException, InterruptedException {
    AtomicReference<Driver.Prepared> made = new AtomicReference<>();
    AtomicReference<DirectoryListing> files = new AtomicReference<>();
    TestedFileSystem prepared =
        changed(
            harness.testedFs(),
            harness,
            directory -> {
              made.set(driver.prepare(directory));
              files.set(DirectoryListing.of(directory));
            });
    RehearsedDriver rehearsed =
        made.get().driver().rehearse(action -> changed(prepared, harness, action));
    return new DriverRuns(
        rehearsed,
        harness,
        prepared,
        files.get(),
        made.get().held(),
        new AtomicInteger(),
        /* continues= */ false);
  }

  @Override
  public DriverRuns withOperations(int operations) {
    return withRehearsed(rehearsed.withOperations(operations));
  }

  @Override
  public int operations() {
    return driver().operations();
  }

  /** Its first run has a neighbour, whose syncs expose a replacement. */
  @Override
  public DriverRuns mountedWith(String options) {
    return withPrepared(prepared.mounted(options)).withRecorded(new AtomicInteger(1));
  }

  /** A driver's check recovers the files first. A command must cope with them by itself. */
  @Override
  public Optional<ShortRuns> after(CrashableRun run, CrashState state)
      throws IOException, InterruptedException {
    AtomicReference<Optional<Map<String, String>>> values = new AtomicReference<>();
    AtomicReference<DirectoryListing> files = new AtomicReference<>();
    TestedFileSystem recovered =
        changed(
            prepared.holding(new TracePlayer(run.trace()).image(state)),
            harness,
            directory -> {
              values.set(
                  driver().commands() == null ? driver().recover(directory) : Optional.of(held));
              files.set(DirectoryListing.of(directory));
            });
    return values
        .get()
        .map(kept ->
            new DriverRuns(
                rehearsed, harness, recovered, files.get(), kept, recorded, /* continues= */ true));
  }

  /** A command need not work twice, so its check must first pass after two runs without a crash. */
  @Override
  public boolean isRepeatable() throws IOException, InterruptedException {
    if (!ends()) {
      return driver().commands() == null;
    }
    DriverRun first = beside(BackgroundSyncer.Habit.WRITES_BACK);
    try {
      CrashableRun second = after(first, end(first)).orElseThrow().alone();
      LaneCrash crash = new LaneCrash(second, end(second), harness.lanes().first());
      return second.acknowledged(crash.cutNs()) > 0
          && crash.mount(files -> second.judge(end(second), files).isIntact()).orElse(false);
    } catch (UsageException e) {
      return false; // the second run has failed
    }
  }

  private static CrashState end(CrashableRun run) {
    return CrashState.atEnd(run.trace(), Shape.KEPT);
  }

  @Override
  public boolean ends() {
    return rehearsed.ends();
  }

  @Override
  public StepSample sample() {
    return rehearsed.sample();
  }

  /** Says which files a run has changed. */
  static void coverFiles(DriverRun run, CrashNotes notes) {
    if (!run.changedFiles().isEmpty()) {
      notes.coverOnce("changes to ", named(run.changedFiles()));
    }
  }

  /** No check may have run since the run began. */
  private void requireDataInside(DriverRun run, Instant began) throws IOException {
    LaneCrash crash = new LaneCrash(run, end(run), harness.lanes().first());
    List<Path> outside = new OutsideFiles(driver(), began, Instant.now()).neededBy(crash::mount);
    if (!outside.isEmpty()) {
      throw new DataOutsideException(named(outside.stream().map(Path::toString).toList()));
    }
  }

  private static String named(List<String> files) {
    return Phrases.first(NAMED_FILES, ", ", files);
  }

  /** Returns a copy of a file system after a call of the driver in its test directory. */
  private static TestedFileSystem changed(
      TestedFileSystem before, PowerHarness harness, Tasks.Action<Path> call)
      throws IOException, InterruptedException {
    Path folder = Recorder.mountPoint(harness.folder()); // a program may store its path
    Path directory = folder.resolve(TestedFileSystem.DIRECTORY);
    return before.changed(folder, _ -> explained(directory, () -> call.on(directory)));
  }

  /** Makes a call, and adds advice to its error if the driver's disk is full. */
  private static void explained(Path directory, Task call)
      throws IOException, InterruptedException {
    try {
      call.run();
    } catch (UsageException e) {
      long freeBytes = Files.getFileStore(directory).getUsableSpace();
      if (freeBytes < MIN_FREE_BYTES || e.getMessage().contains(DISK_FULL)) {
        throw new UsageException(e.getMessage() + "; the test disk is full, so increase --size", e);
      }
      throw e;
    }
  }

  @Override
  public CrashedLog log() {
    return driver().log();
  }

  private Driver driver() {
    return rehearsed.driver();
  }

  @Override
  public Optional<DriverRuns> program() {
    return Optional.of(this);
  }

  @Override
  public Optional<ShortRuns> shortRuns() {
    return Optional.of(this);
  }

  @Override
  public void repeatKind() {
    recorded.decrementAndGet();
  }

  /** Returns whether no run has had a neighbour yet. */
  @Override
  public boolean hasUntriedKind() {
    return IntStream.range(0, recorded.get())
        .allMatch(run -> BackgroundSyncer.Habit.inRun(run) == BackgroundSyncer.Habit.ABSENT);
  }

  @Override
  public DriverRun next() throws IOException, InterruptedException {
    Instant began = Instant.now();
    DriverRun run = beside(BackgroundSyncer.Habit.inRun(recorded.getAndIncrement()));
    if (recorded.get() == 1) {
      requireDataInside(run, began);
    }
    return run;
  }

  @Override
  public DriverRun alone() throws IOException, InterruptedException {
    return beside(BackgroundSyncer.Habit.ABSENT);
  }

  @Override
  public SteppedRun stepped(Writeback writeback) throws IOException, InterruptedException {
    List<Long> syncedNs = Collections.synchronizedList(new ArrayList<>());
    AtomicReference<Optional<Gap>> gap = new AtomicReference<>();
    AtomicLong pausedNs = new AtomicLong();
    DriverRun run =
        record((directory, recording, history, traced) -> {
          try (SyncsAtSteps syncs =
              new SyncsAtSteps(directory, prepared.type(), writeback, syncedNs)) {
            traced.run(gate -> gap.set(rehearsed.run(directory, history, gate, syncs.stepper)));
            syncs.stepper.finish();
            recording.cut();
            pausedNs.set(syncs.stepper.pausedNs());
          }
        });
    return SteppedRun.of(run.pausedFor(pausedNs.get()), syncedNs, gap.get());
  }

  /** Records a run at full speed. */
  DriverRun beside(BackgroundSyncer.Habit habit) throws IOException, InterruptedException {
    return record((directory, recording, history, traced) -> {
      try (BackgroundSyncer neighbour = new BackgroundSyncer(habit, directory, prepared.type())) {
        Runnable cutPower =
            () -> {
              neighbour.finish();
              recording.cut();
            };
        explained(
            directory,
            () ->
                traced.run(gate -> rehearsed.runUntilPowerCut(directory, history, gate, cutPower)));
      }
    });
  }

  /** Runs the driver with its calls traced. Other processes are started outside it. */
  interface Traced {
    void run(Tasks.Action<CallGate> work) throws IOException, InterruptedException;
  }

  /** All that happens on the test disk during one run. */
  interface Activity {
    void run(Path directory, Recording recording, OperationHistory history, Traced traced)
        throws IOException, InterruptedException;
  }

  /** Records an activity that begins with the prepared files. */
  DriverRun record(Activity activity) throws IOException, InterruptedException {
    OperationHistory history = new OperationHistory(held);
    AtomicReference<RecordedCalls> calls = new AtomicReference<>();
    Recorder.Work recordedWork =
        (directory, recording) -> {
          Traced traced =
              work -> calls.set(harness.tracer().record(directory, preparedFiles, work));
          activity.run(directory, recording, history, traced);
        };
    try (WakeUpDelay late = new WakeUpDelay()) {
      BlockTrace trace = harness.recorder().record(prepared, recordedWork);
      return new DriverRun(
          driver(),
          prepared,
          held,
          history,
          late.delays(),
          trace,
          calls.get(),
          rehearsed.confirmation(),
          continues);
    }
  }

  @Override
  public FaultTiming moments(long stallNs) throws IOException, InterruptedException {
    DriverRun run = next();
    // A command that does not sync may end before it has written to the device.
    long writtenBytes =
        run.calls().list().stream()
            .filter(call -> call.kind() == FileCall.Kind.WRITE)
            .mapToLong(call -> Math.max(0, call.length()))
            .sum();
    return FaultTiming.of(run.trace(), run.history().acknowledged(System.nanoTime()), stallNs)
        .needing(writtenBytes);
  }

  @Override
  public CrashableRun through(FaultInjection course) throws IOException, InterruptedException {
    DriverRun run =
        record((directory, recording, history, traced) -> {
          course.arm(directory, recording);
          traced.run(gate -> accompany(course, directory, history, course.addTo(gate)));
        });
    course.traced(run.calls().list());
    return run;
  }

  private void accompany(
      FaultInjection course, Path directory, OperationHistory history, CallGate gate)
      throws IOException, InterruptedException {
    try (WatchedDriver running = new WatchedDriver(rehearsed, directory, history, gate)) {
      course.accompany(running);
      running.kill();
      course.ended(running);
    }
  }
}
