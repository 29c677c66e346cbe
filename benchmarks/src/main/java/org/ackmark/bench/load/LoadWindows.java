package org.ackmark.bench.load;

import java.io.IOException;
import org.ackmark.bench.engine.ArmHost;
import org.ackmark.bench.engine.Attempt;
import org.ackmark.bench.engine.LoadMain;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.engine.RateLoop;
import org.ackmark.bench.engine.Runner;
import org.ackmark.bench.engine.Window;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.measure.Worker;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Slo;

/**
 * Makes the windows of open loops, and has them measured in JVMs that it keeps. The methods block.
 * Not thread-safe.
 */
final class LoadWindows implements AutoCloseable {
  /** The lower bits of a seed differ by shard and by the round of the warm-up. */
  private static final int REPETITION_SHIFT = 48;

  /** A longer window would meet whatever the system does periodically again. */
  private static final long MAX_REPEATED_NS = 10_000_000_000L;

  private static final WarmUp REPEATED_STEP = WarmUp.fixed(300_000_000);

  private final LoadPlan plan;
  private final Runner runner;
  private final WarmWorkers workers;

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
    Worker worker = workers.of(log);
    WarmUp warmUp =
        worker.running() && repetition > 0 && keepsItsCode(log) ? REPEATED_STEP : plan.warmUp();
    boolean mayRepeat = mayRepeat(point, lengthNs);
    // A fixed warm-up must be the same for all loads, and nodes can't outlive their directories.
    boolean endsJvm =
        !plan.warmUp().automatic() || (log.replication().isPresent() && !log.recycles());
    Window window =
        new Window(
            subject,
            lengthNs,
            TrialRules.of(warmUp, !space.grows()).withPaysWriteBack(space.paysWriteBack()),
            space.room(point.offer().perSecond(), lengthNs),
            ArmHost.of(worker),
            new RateLoop(
                plan.seed() + (repetition << REPETITION_SHIFT),
                plan.slo(),
                capacityPerSecond,
                mayRepeat,
                mayRepeat && settles(log),
                endsJvm));
    runner.requireFree(window);
    return runner.run(window);
  }

  /**
   * A log that recycles its files neither frees memory nor reads, so it is not to blame for that.
   * But a limit on the maximum must see every stall.
   */
  private boolean mayRepeat(Point point, long windowNs) {
    return point.log().recycles()
        && point.scenario().running().isEmpty()
        && windowNs <= MAX_REPEATED_NS
        && plan.slo().filter(it -> it.statistics().contains(Slo.Statistic.MAX)).isEmpty();
  }

  /**
   * Replicas compile for longest. In {@code tune}, which has no blocks, the search settles them.
   */
  private boolean settles(LogSpec log) {
    return log.replicas() > 1 && plan.blocks() > 1 && plan.warmUp().automatic();
  }

  /**
   * Returns whether a JVM that has run a step of the curve has compiled all that the step needs.
   */
  private boolean keepsItsCode(LogSpec log) {
    return plan.drawsCurve()
        && plan.blocks() > 1 // tune has no blocks
        && plan.warmUp().automatic()
        && log.recycles()
        && log.replication().isEmpty();
  }

  /** Ends the measuring JVMs. A later window starts a fresh one. */
  @Override
  public void close() throws IOException {
    workers.close();
  }
}
