package org.ackmark.bench.machine.trace;

import org.ackmark.results.watch.FileFamily.Blocks;

/**
 * Receives what a running program does to files that store data, in the order of time. What it had
 * mapped or set up before the trace comes first, as calls that took no time.
 */
public interface ProgramListener {
  /** Notes when the trace begins, on the clock of {@link System#nanoTime}. Is called first. */
  void began(long ns);

  /**
   * Notes that a sync has begun, which covers no later write.
   *
   * @param file the number of its file, or 0 if it syncs whole file systems
   */
  void syncBegan(long file, long ns);

  /** Notes that a file has lost a name: to the rename of another, or before the trace. */
  void displaced(long file, long ns);

  /**
   * Takes a call that has returned. If its path is empty although it has a file, or is a rename or
   * a deletion, the name could not be found out.
   *
   * @param disk null if it is not known
   * @param blocks what a write found; null for other calls, or if it is not known
   */
  void returned(FileCall call, Disk disk, Blocks blocks);
}
