package org.ackmark.bench.load;

import java.io.IOException;
import org.ackmark.bench.engine.ArmHost;
import org.ackmark.bench.engine.Attempt;
import org.ackmark.bench.engine.LoadMain;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.engine.RateLoop;
import org.ackmark.bench.engine.Runner;
import org.ackmark.bench.engine.Window;
import org.ackmark.bench.machine.FreePageReporting;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.measure.Worker;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.subject.LogSpec;

/**
 * Makes the windows of open loops, and has them measured in JVMs that it keeps. The methods block.
 * Not thread-safe.
 */
final class LoadWindows implements AutoCloseable {
  /** The lower bits of a seed differ by shard and by the round of the warm-up. */
  private static final int REPETITION_SHIFT = 48;

  private final LoadPlan plan;
  private final Runner runner;
  private final WarmWorkers workers;
  private final FreePageReporting reporting = new FreePageReporting(KernelFiles.live());
  private FreePageReporting.Mark freed; // by the warm-ups of capacities; null once it is reported

  LoadWindows(LoadPlan plan, Runner runner) {
    this.plan = plan;
    this.runner = runner;
    this.workers = new WarmWorkers(LoadMain.class, plan.heap().oneOf(1));
  }

  /**
   * Measures one window.
   *
   * @param capacityPerSecond 0 if it was not measured
   * @param repetition how often the run has measured this point. Each repetition has other
   *     arrivals, which are the same for all logs
   */
  Attempt run(PlannedObservation subject, long lengthNs, long capacityPerSecond, long repetition)
      throws IOException, InterruptedException {
    Point point = subject.point();
    LogSpec log = point.log();
    LoadSpace space = new LoadSpace(plan, point);
    Worker worker = workers.of(log, plan.jvm(log));

    boolean mayRepeat = plan.mayRepeat(point, lengthNs);
    // A fixed warm-up must be the same for all loads, and nodes can't outlive their directories.
    boolean endsJvm =
        !plan.warmUp().automatic() || (log.replication().isPresent() && !log.recycles());
    Window window =
        new Window(
            subject,
            lengthNs,
            TrialRules.of(plan.warmUp(), !space.grows()).withPaysWriteBack(space.paysWriteBack()),
            space.room(point.offer().perSecond(), lengthNs),
            ArmHost.of(worker),
            new RateLoop(
                plan.seed() + (repetition << REPETITION_SHIFT),
                plan.slo(),
                capacityPerSecond,
                mayRepeat,
                mayRepeat && settles(log),
                plan.leadsIn(point, lengthNs),
                endsJvm));
    runner.requireFree(window);
    boolean ofCapacity = point.offer().perSecond() == 0;
    if (freed != null && !ofCapacity) {
      reporting.awaitReported(freed);
    }
    Attempt attempt = runner.run(window);
    freed = ofCapacity && mayRepeat ? reporting.mark() : ofCapacity ? freed : null;
    return attempt;
  }

  /**
   * Replicas compile for longest. In {@code tune}, which has no blocks, the search settles them.
   */
  private boolean settles(LogSpec log) {
    return log.replicas() > 1 && plan.blocks() > 1 && plan.warmUp().automatic();
  }

  /** Ends the measuring JVMs. A later window starts a fresh one. */
  @Override
  public void close() throws IOException {
    workers.close();
  }
}
