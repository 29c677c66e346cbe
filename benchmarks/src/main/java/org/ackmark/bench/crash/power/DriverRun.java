package org.ackmark.bench.crash.power;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.crash.cause.CauseAnalysis;
import org.ackmark.bench.crash.driver.Confirmation;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.OperationHistory;
import org.ackmark.bench.crash.lab.Delays;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.ReplayCommand;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.RecordedCalls;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.Diagnosis;

/**
 * One recorded run of a crash test driver: its operations, system calls and block I/O trace.
 *
 * @param testedFs the file system before the run, including the files from the driver's prepare
 *     step
 * @param held the keys and values that existed after the prepare step
 * @param delays when Ackmark was delayed during the run
 * @param calls the driver's system calls on files in the test directory, including calls made
 *     shortly after the simulated power loss
 * @param continues whether it began with the files that its check had recovered from a crash
 */
@RecordBuilder
record DriverRun(
    Driver driver,
    TestedFileSystem testedFs,
    Map<String, String> held,
    OperationHistory history,
    Delays delays,
    BlockTrace trace,
    RecordedCalls calls,
    Confirmation confirmation,
    boolean continues)
    implements CrashableRun, DriverRunBuilder.With {
  private static final long MAX_KEPT_BYTES = 256 << 20; // before it is compressed
  private static final String AFTER_A_CRASH =
      "the program had recovered from a first crash, and failed only after it went on writing; see"
          + " whether it writes behind a torn record, instead of removing that";
  private static final long PATIENCE_NS = 4_000_000_000L;

  @Override
  public CrashedLog log() {
    return driver.log();
  }

  /** Returns a copy whose losses may be longer by the time for which the test paused the driver. */
  DriverRun pausedFor(long ns) {
    return withDelays(new Delays(delays.intervals(), ns));
  }

  @Override
  public long acknowledged(long atNs) {
    return history.acknowledged(atNs);
  }

  @Override
  public boolean reachedTheDevice() {
    List<OperationHistory.Line> lines = history.lines();
    return lines.isEmpty() || trace.isWrittenAfter(lines.getFirst().readNs());
  }

  @Override
  public StateVerdict judge(CrashState state, Path directory) throws IOException {
    Optional<StoredTruncation> stored = StoredTruncation.of(state, trace, calls.list());
    long atNs = stored.isPresent() ? stored.get().applyTo(directory) : trace.atNs(state.cut());
    StateVerdict verdict = driver.judge(directory, history, atNs);
    if (continues && !verdict.isIntact()) {
      verdict = verdict.saying("in the run after an earlier crash, " + verdict.text());
    }
    return delays.qualify(verdict, history.acknowledgements(), atNs);
  }

  @Override
  public Optional<Confirmation> confirming() {
    return Optional.of(confirmation);
  }

  @Override
  public StateVerdict refused(CrashState state, RecoveryFinding why) {
    long acknowledged = history.acknowledged(trace.atNs(state.cut()));
    return new StateVerdict(why, acknowledged);
  }

  @Override
  public List<CrashState> suspicious() {
    return StateSelection.atStartAndAfterAcknowledgements(trace, history::acknowledged);
  }

  @Override
  public Diagnosis diagnose(CrashState state, StateVerdict verdict, RecoveryLane lane)
      throws IOException {
    // The analysis recovers other states, and must not wait for one that hangs.
    RecoveryFinding found = verdict.found();
    long usualNs = found.fault() == RecoveryFinding.ContentFault.LATE ? 0 : found.recoveryNs();
    Driver hasty = driver.recoveringWithin(PATIENCE_NS + 2 * usualNs);
    DriverRun run = withDriver(hasty);
    Optional<StoredTruncation> stored = StoredTruncation.of(state, trace, calls.list());
    Diagnosis why =
        stored.isPresent()
            ? stored.get().diagnosis()
            : CauseAnalysis.of(new LaneCrash(run, state, lane), verdict, calls, history.lines());
    return continues && why.proved().isEmpty()
        ? new Diagnosis(List.of(), why.droppedByFile(), why.timeline(), AFTER_A_CRASH)
        : why;
  }

  @Override
  public Optional<String> warning() {
    if (driver.commands() != null
        && driver.commands().cutChosen()
        && history.acknowledgements().isEmpty()) {
      return Optional.of(
          "the --run command was still running after %s, so no crash after its completion was tested; increase --cut-after"
              .formatted(Quantity.ofNs(driver.commands().cutAfterNs())));
    }
    return unpaused().or(() -> Optional.of(calls.gaps()).filter(gaps -> !gaps.isEmpty()));
  }

  /**
   * Returns the files that the run changed, the most often changed first; empty if its calls were
   * not traced.
   */
  List<String> changedFiles() {
    return calls.list().stream()
        .filter(call -> !call.failed())
        .flatMap(call ->
            switch (call.kind()) {
              case RENAME, LINK -> Stream.of(call.newPath());
              case CREATE, TRUNCATE, WRITE, ALLOCATE, SYMLINK, UNLINK, MKDIR, RMDIR, MAP ->
                  Stream.of(call.path());
              default -> Stream.empty();
            })
        .filter(path -> !path.isEmpty() && !path.startsWith("/"))
        .collect(Collectors.groupingBy(path -> path, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private Optional<String> unpaused() {
    return calls.list().stream()
        .filter(FileCall::mapsData)
        .map(FileCall::path)
        .distinct()
        .reduce((some, next) -> some + ", " + next)
        .map("no crash was placed between the memory-mapped writes to "::concat);
  }

  /** Stores the whole recording, so that every state of it can be examined. */
  @Override
  public String keep(CrashState state, StateVerdict verdict, Diagnosis why, Path file)
      throws IOException {
    if (trace.sizeBytes() > MAX_KEPT_BYTES) {
      String size = Quantity.ofBytes(testedFs.empty().sizeBytes());
      return "%s --fs %s --size %s"
          .formatted(driver.again(state.crashClass()), testedFs.type().text(), size);
    }
    Printed printed =
        new Printed(
            driver,
            held,
            history.lines(),
            delays.untimedNs(),
            delays.intervals(),
            calls,
            continues);
    new Reproducer(
            new Reproducer.Note(
                testedFs.type(), testedFs.mountOptions(), state, verdict.text(), printed),
            trace)
        .save(file);
    return ReplayCommand.of(file);
  }

  /**
   * A driver and its output, which a saved state stores as JSON beside the block trace.
   *
   * @param lateNs the delay whose time is unknown; older versions stored no other
   * @param calls absent from the states of older versions, as is {@code continues}
   */
  record Printed(
      Driver driver,
      Map<String, String> held,
      List<OperationHistory.Line> lines,
      long lateNs,
      List<Delays.Interval> delays,
      RecordedCalls calls,
      Boolean continues) {
    Printed {
      continues = continues != null && continues;
      delays = delays == null ? List.of() : delays;
      calls =
          calls == null
              ? RecordedCalls.none("this crash state was saved without a system call trace")
              : calls;
    }

    DriverRun on(TestedFileSystem testedFs, BlockTrace trace) {
      return new DriverRun(
          driver,
          testedFs,
          held,
          OperationHistory.of(held, lines),
          new Delays(delays, lateNs),
          trace,
          calls,
          new Confirmation(driver.log()),
          continues);
    }

    Printed by(Driver other) {
      return new Printed(other, held, lines, lateNs, delays, calls, continues);
    }
  }
}
