package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.driver.Confirmation;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.StateVerdict;
import org.ackmark.bench.crash.lab.Symptom;
import org.ackmark.bench.trace.RecordedCalls;
import org.ackmark.results.judge.crash.Coverage;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.Diagnosis;
import org.ackmark.results.model.Reason;

/**
 * A run of a log or program whose block I/O was recorded, so that a crash can be simulated before
 * any write or flush. Thread-safe.
 */
interface CrashableRun {
  CrashedLog log();

  TestedFileSystem testedFs();

  BlockTrace trace();

  /** Returns the subject's system calls on files in the test directory. */
  default RecordedCalls calls() {
    return RecordedRun.UNTRACED;
  }

  /** Returns how many operations of this run had been acknowledged at a time. */
  long acknowledged(long atNs);

  /** Returns what the log did in this run; empty for a program. */
  default Optional<Coverage> coverage() {
    return Optional.empty();
  }

  /** Returns whether its states take so long to recover that only a few are worth checking. */
  default boolean isLarge() {
    return false;
  }

  /** Returns whether the device was written to after the subject's first operation began. */
  default boolean reachedTheDevice() {
    return true;
  }

  /** Recovers the files that a crash left, and compares them with what was acknowledged. */
  StateVerdict judge(CrashState state, Path directory) throws IOException;

  /** Returns what confirms the failures of a program; empty for a log. */
  default Optional<Confirmation> confirming() {
    return Optional.empty();
  }

  /** Returns the verdict on a state whose file system can't be mounted. */
  StateVerdict refused(CrashState state, RecoveryFinding why);

  /** Returns crashes that are likely to reveal a loss, in order; none if nothing is suspicious. */
  List<CrashState> suspicious();

  /** Returns how a state of a third-party log broke the guarantee; empty for other subjects. */
  default Optional<Symptom> symptom(CrashState state, StateVerdict verdict) {
    return Optional.empty();
  }

  /** Returns why a state broke the guarantee. {@code lane} must be free meanwhile. */
  Diagnosis diagnose(CrashState state, StateVerdict verdict, RecoveryLane lane) throws IOException;

  /**
   * Like {@link #diagnose}, but a failure of the analysis becomes its result: the verdict stands.
   */
  default Diagnosis diagnoseOrSayWhyNot(CrashState state, StateVerdict verdict, RecoveryLane lane)
      throws InterruptedIOException {
    try {
      return diagnose(state, verdict, lane);
    } catch (InterruptedIOException e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      return new Diagnosis(
          List.of(), List.of(), null, "the cause analysis failed: " + Reason.of(e));
    }
  }

  /** Returns a limit of this run that does not prevent a pass. */
  default Optional<String> warning() {
    return Optional.empty();
  }

  /**
   * Stores a state in which the subject violated its guarantee.
   *
   * @param file a new file
   * @return the command that repeats its recovery
   */
  String keep(CrashState state, StateVerdict verdict, Diagnosis why, Path file) throws IOException;
}
