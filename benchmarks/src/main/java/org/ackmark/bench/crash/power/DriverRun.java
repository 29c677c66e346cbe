package org.ackmark.bench.crash.power;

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
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.input.Quantity;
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
record DriverRun(
    Driver driver,
    TestedFileSystem testedFs,
    Map<String, String> held,
    OperationHistory history,
    Delays delays,
    BlockTrace trace,
    RecordedCalls calls)
    implements CrashableRun {
  private static final long MAX_KEPT_BYTES = 256 << 20; // before it is compressed
  private static final long PATIENCE_NS = 4_000_000_000L;

  @Override
  public CrashedLog log() {
    return driver.log();
  }

  @Override
  public boolean reachedTheDevice() {
    List<OperationHistory.Line> lines = history.lines();
    return lines.isEmpty() || trace.isWrittenAfter(lines.getFirst().readNs());
  }

  @Override
  public StateVerdict judge(CrashState state, Path directory) throws IOException {
    long atNs = trace.atNs(state.cut());
    if (state.shape() == CrashState.Shape.TRUNCATED) {
      Truncations truncations = truncations();
      truncations.complete(state, directory);
      atNs = truncations.atNs(state);
    }
    return judgeAt(atNs, directory);
  }

  private StateVerdict judgeAt(long atNs, Path directory) throws IOException {
    return delays.qualify(driver.judge(directory, history, atNs), history.acknowledgements(), atNs);
  }

  private Truncations truncations() {
    return new Truncations(trace, calls.gaps().isEmpty() ? calls.list() : List.of());
  }

  @Override
  public List<CrashState> unrecorded() {
    return truncations().states();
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
    DriverRun run = new DriverRun(hasty, testedFs, held, history, delays, trace, calls);
    if (state.shape() == CrashState.Shape.TRUNCATED) {
      Truncations truncations = truncations();
      long atNs = truncations.atNs(state);
      boolean failsAnyway =
          lane.visit(new TracePlayer(trace).image(state), at -> run.judgeAt(atNs, at))
              .breaks(log(), state.crashClass());
      if (!failsAnyway) {
        return truncations.diagnosis(state);
      }
    }
    return CauseAnalysis.of(new LaneCrash(run, state, lane), verdict, calls, history.lines());
  }

  @Override
  public Optional<String> warning(RecoveryLane lane) throws IOException {
    if (driver.commands() != null && history.acknowledgements().isEmpty()) {
      return Optional.of(
          "the --run command was still running after %s, so no crash after its completion was tested; increase --cut-after"
              .formatted(Quantity.ofNs(driver.commands().cutAfterNs())));
    }
    if (!calls.missing().isEmpty()) {
      return Optional.of(
          "data loss from truncating and rewriting a file may go undetected: " + calls.missing());
    }
    return FuaCrashes.warning(this, lane);
  }

  /** Stores the whole recording, so that every state of it can be examined. */
  @Override
  public String keep(CrashState state, StateVerdict verdict, Path file) throws IOException {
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
    return "ackmark crash --replay " + file;
  }

  /**
   * A driver and its output, which a saved state stores as JSON beside the block trace.
   *
   * @param lateNs the longest delay, which older versions stored instead of {@code delays}; else 0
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
