package org.ackmark.bench.crash.lab;

import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.ackmark.bench.process.AwakeClock;

/**
 * Detects that another process hangs: it has slept or computed for a long time without progress.
 * Unlike the threads that a {@link StallTimer} watches, a process can be starved while the observer
 * runs, so its waits for a CPU are measured and do not count. Not thread-safe.
 */
public final class HangTimer {
  /** The usual limit. */
  public static final long LIMIT_NS = 60_000_000_000L;

  /** Samples within the limit. Each searches all processes, and most calls end before the first. */
  private static final int SAMPLES = 120;

  private final Supplier<ProcessTree> processes;
  private final AwakeClock clock;
  private final long limitNs;
  private long sampledNs;
  private long cpuNs;
  private long seen;
  private long spentNs;

  public HangTimer(ProcessHandle process, long limitNs) {
    this(() -> ProcessTree.of(process), new AwakeClock(), limitNs);
  }

  HangTimer(Supplier<ProcessTree> processes, AwakeClock clock, long limitNs) {
    this.processes = processes;
    this.clock = clock;
    this.limitNs = limitNs;
  }

  /**
   * Returns whether the process hangs. Must be called many times a second.
   *
   * @param progress returns a count, any change of which restarts the time
   */
  public boolean isOver(ToLongFunction<ProcessTree> progress) {
    long passedNs = clock.elapsedNs() - sampledNs;
    if (passedNs >= limitNs / SAMPLES) {
      ProcessTree tree = processes.get();
      long usedNs = tree.cpuNs() - cpuNs;
      long ownNs = tree.wantsCpu() ? Math.clamp(usedNs, 0, passedNs) : passedNs;
      long reached = progress.applyAsLong(tree);
      spentNs = reached == seen ? spentNs + ownNs : 0;
      seen = reached;
      cpuNs += usedNs;
      sampledNs += passedNs;
    }
    return spentNs >= limitNs;
  }
}
