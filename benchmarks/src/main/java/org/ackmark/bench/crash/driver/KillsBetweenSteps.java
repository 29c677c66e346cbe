package org.ackmark.bench.crash.driver;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.bench.crash.step.Step;
import org.ackmark.bench.crash.step.StepSample;
import org.ackmark.bench.crash.step.Stepper;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.judge.verdict.Gap;

/** Kills a driver after one step after another, each in a run of its own. Not thread-safe. */
final class KillsBetweenSteps {
  private final RehearsedDriver driver;
  private final Path directory;
  private Optional<Gap> gap = RehearsedDriver.obstacle();
  private boolean more = gap.isEmpty();
  private int killed;
  private int failedInARow;
  private volatile String position = "";
  private volatile boolean awaitsRestart;

  KillsBetweenSteps(RehearsedDriver driver, Path directory) {
    this.driver = driver;
    this.directory = directory;
  }

  boolean hasNext() {
    return more;
  }

  /** Runs the driver, and kills it at the next step, or at its end if no step is left. */
  void next(OperationHistory history) throws IOException, InterruptedException {
    StepSample sample = driver.sample();
    AtomicInteger skipped = new AtomicInteger(killed);
    position = "";
    Stepper.Action hold =
        (previous, next) -> {
          boolean changed = previous != null && previous.effect() != Step.Effect.SYNC;
          if (changed && sample.takes(previous, next) && skipped.getAndDecrement() == 0) {
            position = "between the %s and the %s".formatted(previous.text(), next.text());
            awaitsRestart =
                previous.effect() == Step.Effect.WRITE && driver.driver().commands() == null;
          }
          return position.isEmpty();
        };
    try (Stepper stepper = new Stepper(directory, hold)) {
      gap = driver.run(directory, history, CallGate.OPEN, stepper);
      killed += stepper.isHeld() ? 1 : 0;
      failedInARow = gap.isPresent() ? failedInARow + 1 : 0;
      more = stepper.isHeld() || (gap.isPresent() && failedInARow < RehearsedDriver.ATTEMPTS);
    }
  }

  /**
   * Returns whether the last kill may have torn a record. Only a further run on those files shows
   * whether the program writes behind it. A command need not work a second time.
   */
  boolean awaitsRestart() {
    return awaitsRestart;
  }

  void noteRestart() {
    awaitsRestart = false;
  }

  /** Returns where the last run was killed; empty if at its end. */
  String position() {
    return position;
  }

  /** Returns why steps may have been missed, once there is no next one. */
  Optional<Gap> gap() {
    return driver.unfinished().or(() -> gap);
  }
}
