package org.ackmark.bench.crash.power;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.crash.cause.CauseAnalysis;
import org.ackmark.bench.crash.driver.Driver;
import org.ackmark.bench.crash.driver.OperationHistory;
import org.ackmark.bench.crash.lab.Delays;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.ReplayCommand;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.machine.trace.FileCall;
import org.ackmark.bench.machine.trace.RecordedCalls;
import org.ackmark.results.crash.CrashedLog;
import org.ackmark.results.crash.Diagnosis;

/**
 * One recorded run of a crash test driver: its operations, system calls and block I/O trace.
 *
 * @param testedFs the file system before the run, including the files from the driver's prepare
 *     step
 * @param held the keys and values that existed after the prepare step
 * @param delays when Ackmark was delayed during the run
 * @param calls the driver's system calls on files in the test directory, including calls made
 *     shortly after the simulated power loss
 */
@RecordBuilder
record DriverRun(
    Driver driver,
    TestedFileSystem testedFs,
    Map<String, String> held,
    OperationHistory history,
    Delays delays,
    BlockTrace trace,
    RecordedCalls calls)
    implements CrashableRun, DriverRunBuilder.With {
  private static final long MAX_KEPT_BYTES = 256 << 20; // before it is compressed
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
  public boolean reachedTheDevice() {
    List<OperationHistory.Line> lines = history.lines();
    return lines.isEmpty() || trace.isWrittenAfter(lines.getFirst().readNs());
  }

  @Override
  public StateVerdict judge(CrashState state, Path directory) throws IOException {
    Optional<StoredTruncation> stored = StoredTruncation.of(state, trace, calls.list());
    long atNs = stored.isPresent() ? stored.get().applyTo(directory) : trace.atNs(state.cut());
    return delays.qualify(driver.judge(directory, history, atNs), history.acknowledgements(), atNs);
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
    return stored.isPresent()
        ? stored.get().diagnosis()
        : CauseAnalysis.of(new LaneCrash(run, state, lane), verdict, calls, history.lines());
  }

  @Override
  public Optional<String> warning(RecoveryLane lane) throws IOException {
    if (driver.commands() != null
        && driver.commands().cutChosen()
        && history.acknowledgements().isEmpty()) {
      return Optional.of(
          "the --run command was still running after %s, so no crash after its completion was tested; increase --cut-after"
              .formatted(Quantity.ofNs(driver.commands().cutAfterNs())));
    }
    if (!calls.missing().isEmpty()) {
      return Optional.of("direct writes were not tested for a disk with FUA: " + calls.missing());
    }
    return FuaCrashes.warning(this, lane)
        .or(this::unpaused)
        .or(() -> Optional.of(calls.gaps()).filter(gaps -> !gaps.isEmpty()));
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
        new Printed(driver, held, history.lines(), delays.untimedNs(), delays.intervals(), calls);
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
   * @param calls absent from the states of older versions
   */
  record Printed(
      Driver driver,
      Map<String, String> held,
      List<OperationHistory.Line> lines,
      long lateNs,
      List<Delays.Interval> delays,
      RecordedCalls calls) {
    Printed {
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
          calls);
    }

    Printed by(Driver other) {
      return new Printed(other, held, lines, lateNs, delays, calls);
    }
  }
}
