package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.bench.crash.driver.RehearsedDriver;
import org.ackmark.bench.crash.lab.RunningProgram;
import org.ackmark.bench.crash.step.Step;
import org.ackmark.bench.crash.step.StepSample;
import org.ackmark.bench.crash.step.Stepper;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.judge.verdict.Gap;

/**
 * An injected disk fault that fills the file system just before one step of a driver. Whatever the
 * driver has freed until then is gone, as on a disk where others wait for space.
 */
final class FullAtStep implements DiskFault {
  private static final long BLOCK_BYTES = 4096;

  /** A large write lacks the space for this part of its length. */
  private static final int SHORT_BY = 8;

  /** The steps for which a lasting fault stays: enough for a program's handling of the error. */
  private static final int LASTING_STEPS = 8;

  /** A program may wait for space without making another step. */
  private static final long MAX_FULL_NS = 2_000_000_000;

  private final RehearsedDriver driver;
  private final StepSample sample;
  private final long leftBytes;
  private Filler filler;
  private Stepper stepper;
  private int stepsBefore; // guarded by this, as is all below
  private int stepsWhileFull;

  private long sinceNs; // the last step of the fault
  private long acknowledged;
  private Strike struck; // null until the disk is filled
  private boolean emptied;

  /**
   * The faults that a driver must meet.
   *
   * @param gap why steps may be missing; empty if none is
   */
  record Plan(List<DiskFault> faults, Optional<Gap> gap) {}

  private FullAtStep(RehearsedDriver driver, int stepsBefore, int stepsWhileFull, long leftBytes) {
    this.driver = driver;
    this.sample = driver.sample();
    this.stepsBefore = stepsBefore;
    this.stepsWhileFull = stepsWhileFull;
    this.leftBytes = leftBytes;
  }

  /** Runs the driver once, and plans for each chosen step that it fails, or is a short write. */
  static Plan plan(DriverRuns runs) throws IOException, InterruptedException {
    RehearsedDriver driver = runs.rehearsed();
    StepSample sample = driver.sample();
    List<Step> steps = Collections.synchronizedList(new ArrayList<>());
    AtomicReference<Optional<Gap>> gap = new AtomicReference<>(RehearsedDriver.obstacle());
    if (gap.get().isEmpty()) {
      runs.record((directory, _, history, traced) -> {
        try (Stepper stepper =
            new Stepper(
                directory, (previous, next) -> !takes(sample, previous, next) || steps.add(next))) {
          traced.run(gate -> gap.set(driver.run(directory, history, gate, stepper)));
        }
      });
    }
    List<DiskFault> faults = new ArrayList<>();
    for (int i = 0; i < steps.size() && gap.get().isEmpty(); i++) {
      long bytes = steps.get(i).lengthBytes();
      faults.add(new FullAtStep(driver, i, 1, 0));
      if (bytes > BLOCK_BYTES && bytes < runs.prepared().empty().sizeBytes()) {
        faults.add(
            new FullAtStep(
                driver, i, 1, Math.max(1, (bytes - bytes / SHORT_BY) / BLOCK_BYTES) * BLOCK_BYTES));
      }
      if (driver.ends()) { // FullDisk keeps the disk of any other driver full
        faults.add(new FullAtStep(driver, i, LASTING_STEPS, 0));
      }
    }
    return new Plan(faults, gap.get());
  }

  private static boolean takes(StepSample sample, Step previous, Step next) {
    return next.inside() && next.effect() != Step.Effect.SYNC && sample.takes(previous, next);
  }

  @Override
  public void arm(Path volume, Recording device) throws IOException {
    filler = new Filler(volume);
    stepper = new Stepper(volume.resolve(TestedFileSystem.DIRECTORY), this::between);
  }

  @Override
  public CallGate addTo(CallGate gate) {
    return stepper.addTo(gate, driver.needsRing().get());
  }

  private synchronized boolean between(Step previous, Step next)
      throws IOException, InterruptedException {
    if (struck == null && takes(sample, previous, next) && stepsBefore-- == 0) {
      struck = new Strike(Filler.text(leftBytes) + " at the " + next.text(), acknowledged);
    }
    if (struck != null && !emptied) {
      if (stepsWhileFull-- > 0) {
        filler.leave(leftBytes);
      } else if (leftBytes > 0 && next.continues(previous)) {
        return true; // a library may try to write the rest before it reports a short write
      } else {
        filler.empty();
        emptied = true;
      }
      sinceNs = System.nanoTime();
    }
    return true;
  }

  @Override
  public synchronized Phase advance(RunningProgram program) {
    acknowledged = program.acknowledged();

    long tookNs = System.nanoTime() - sinceNs;
    if (struck == null) {
      return Phase.WAITING;
    }
    // A command must reach its end, where it may claim to have succeeded.
    return tookNs < (emptied ? driver.patienceNs() : MAX_FULL_NS) ? Phase.STRIKING : Phase.OVER;
  }

  @Override
  public void mend() throws IOException, InterruptedException {
    stepper.close(); // no step is handled afterwards
    if (struck != null && !emptied) {
      filler.empty();
    }
  }

  @Override
  public synchronized Optional<Strike> struck() {
    return Optional.ofNullable(struck);
  }

  /** Returns true: not every step needs space. */
  @Override
  public boolean mayPassUnnoticed() {
    return true;
  }
}
