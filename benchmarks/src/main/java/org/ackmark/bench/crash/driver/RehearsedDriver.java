package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ackmark.bench.crash.step.StepSample;
import org.ackmark.bench.crash.step.Stepper;
import org.ackmark.bench.input.Quantity;
import org.ackmark.bench.input.UsageException;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.judge.verdict.Gap;

/**
 * A driver that has run without a crash, and can now be run step by step. Thread-safe.
 *
 * @param ends whether it is a command that ended by itself
 * @param needsRing whether it has failed without io_uring, which later runs may therefore use
 */
public record RehearsedDriver(
    Driver driver, boolean ends, AtomicBoolean needsRing, Confirmation confirmation) {
  /** How often a stepped run is tried: a signal may fail a paused call, but hardly in every run. */
  public static final int ATTEMPTS = 3;

  /** Each intercepted call takes longer, even if the test does nothing. */
  private static final int MAX_SLOWDOWN = 20;

  /** How long the jobs that a command leaves behind are stepped. A server would never end. */
  private static final long BACKGROUND_NS = 2_000_000_000;

  private static final int REPETITIONS_OF_COMMAND = 16;
  private static final int REPETITIONS_IF_ENDLESS = 2;

  public RehearsedDriver(Driver driver, boolean ends) {
    this(driver, ends, new AtomicBoolean(), new Confirmation(driver.log()));
  }

  /** Returns the same driver with runs of at most this many operations. */
  public RehearsedDriver withOperations(int operations) {
    return new RehearsedDriver(driver.withOperations(operations), ends, needsRing, confirmation);
  }

  /** Returns a new choice of steps. */
  public StepSample sample() {
    return new StepSample(ends ? REPETITIONS_OF_COMMAND : REPETITIONS_IF_ENDLESS);
  }

  /** Returns why no program can be run step by step here; empty if it can. */
  public static Optional<Gap> obstacle() {
    return CallGate.obstacle()
        .map(why ->
            new Gap(
                "the program can't be paused between its system calls (" + why + ")",
                "use Linux 5.10 or later, outside any sandbox that restricts seccomp"));
  }

  /** Returns a gap if the default of {@code --cut-after} hides the end of a command. */
  public Optional<Gap> unfinished() {
    Commands commands = driver.commands();
    if (ends || commands == null) {
      return Optional.empty();
    }
    return Gap.unless(
        commands.cutChosen(),
        "the command was still running after %s, so its end was not tested"
            .formatted(Quantity.ofNs(commands.endsWithinNs())),
        "set --cut-after to more than it needs, or to the time to test if it never ends");
  }

  /** Returns a warning if the runs so far had operations that could not be paused. */
  public Optional<String> limit() {
    return Optional.of(
            driver.label()
                + " needs io_uring, whose operations can't be paused, so faults fell between them"
                + " only by chance")
        .filter(_ -> needsRing.get());
  }

  /** Returns how long a command may take to end; 0 if it is not expected to. */
  public long patienceNs() {
    return ends ? MAX_SLOWDOWN * driver.commands().cutAfterNs() : 0;
  }

  RunLength length() {
    return ends ? RunLength.ofCommand(patienceNs()) : driver.protocol().lengthBeforePowerCut();
  }

  /**
   * Runs the driver for its operations and for several times its loss window, or a command until it
   * ends. Then calls {@code cutPower} and kills it.
   *
   * @throws UsageException if the driver fails or breaks the protocol
   */
  public void runUntilPowerCut(
      Path directory, OperationHistory history, CallGate gate, Runnable cutPower)
      throws IOException, InterruptedException {
    driver.run(directory, history, length(), gate, cutPower);
  }

  /**
   * Runs the driver as long as before a power cut, or until the stepper holds it, and kills it.
   *
   * @return why the run did not show all steps; empty if it did, or was held
   * @throws UsageException if the driver breaks the protocol
   */
  public Optional<Gap> run(Path directory, OperationHistory history, CallGate gate, Stepper stepper)
      throws IOException, InterruptedException {
    try (RunningDriver running =
        new RunningDriver(driver, directory, history, stepper.addTo(gate, needsRing.get()))) {
      try {
        RunLength length = ends ? new RunLength(1, BACKGROUND_NS, 0, patienceNs()) : length();
        running.await(length, stepper::pausedNs, stepper::isHeld);
        running.stop(() -> {});
      } finally {
        stepper.release();
      }
      return stepper.isHeld() ? Optional.empty() : gap(running, history, stepper);
    }
  }

  private Optional<Gap> gap(RunningDriver running, OperationHistory history, Stepper stepper) {
    try {
      running.requireSuccess();
    } catch (UsageException e) {
      needsRing.compareAndSet(false, stepper.refusedRing());
      return Optional.of(
          new Gap(
              "when paused between its system calls, " + e.getMessage(),
              "raise its timeouts, and let it retry calls that fail with EINTR"));
    }
    if (ends && history.acknowledged() == 0) {
      return Optional.of(
          new Gap(
              "the command did not end when paused between its system calls",
              "increase --cut-after"));
    }
    return Gap.unless(
        stepper.sawChange(),
        "the program changed no file in the test directory",
        "let it write there, and not through a server that is already running");
  }
}
