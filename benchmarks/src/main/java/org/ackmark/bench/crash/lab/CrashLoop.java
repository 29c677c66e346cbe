package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.process.Tasks.Task;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.verdict.Gap;

/**
 * Crashes one subject in run after run. Repeats a run in which a delay decided a verdict, gives up
 * after several hung recoveries, and makes the rows. One thread runs the loop, and any thread may
 * note states.
 */
public final class CrashLoop {
  /** Each hung recovery takes its whole timeout, and the first has decided the verdict. */
  public static final int MAX_HANGS = 3;

  private final DelayedRuns delayed = new DelayedRuns();
  private final AtomicInteger hangs = new AtomicInteger();
  private final long startNs = System.nanoTime();
  private final AtomicLong discardedNs = new AtomicLong(); // does not count against a budget
  private volatile boolean stopped;
  private boolean repeats;
  private Optional<Gap> obstacle = Optional.empty();

  /**
   * Makes runs while more are wanted or one must be repeated. Each calls {@link #endRun}, unless it
   * had no state.
   */
  public void run(BooleanSupplier wanted, Task run) throws IOException, InterruptedException {
    while (!isOver() && (repeats || wanted.getAsBoolean())) {
      long beganNs = System.nanoTime();
      run.run();
      discardedNs.addAndGet(repeats ? System.nanoTime() - beganNs : 0);
    }
  }

  /** Notes a state of the current run. */
  public void note(StateVerdict verdict, CrashedLog log, CrashClass crashClass) {
    delayed.add(verdict, log, crashClass);
    if (verdict.found().fault() == ContentFault.LATE) {
      hangs.incrementAndGet();
    }
  }

  /** Ends a run. Returns whether a delay has made it worthless, so that it must be repeated. */
  public boolean endRun(CrashTally... tallies) {
    repeats = delayed.endRun(tallies);
    return repeats;
  }

  /** Ends the loop, even if a run should be repeated. No row can pass in that case. */
  public void stop() {
    stopped = true;
  }

  /** Ends the loop, and gives this reason to each row that has found no loss. */
  public void stop(Gap why) {
    obstacle = Optional.of(why);
    stop();
  }

  /** Returns whether it was stopped, or further runs would only hang or be delayed again. */
  public boolean isOver() {
    return stopped || hangs.get() >= MAX_HANGS || delayed.hasGivenUp();
  }

  public boolean hasSpent(StateBudget budget, CrashTally tally) {
    return budget.spent(tally, startNs + discardedNs.get());
  }

  /** Returns the row of a tally, without its verdict if that depends on a delay. */
  public CrashRow row(CrashedLog log, CrashClass crashClass, String fileSystem, CrashTally tally) {
    return tally.tried() == 0
        ? CrashRow.skipped(
            log,
            crashClass,
            fileSystem,
            obstacle.orElse(delayed.hasGivenUp() ? DelayedRuns.GAP : StateBudget.NO_STATE))
        : delayed.qualify(tally.row(log, crashClass, fileSystem)).lacking(obstacle);
  }
}
