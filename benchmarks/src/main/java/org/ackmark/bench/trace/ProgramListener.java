package org.ackmark.bench.trace;

import org.ackmark.results.judge.watch.FileFamily.Blocks;

/**
 * Receives a traced program's operations on data files, in chronological order. Memory mappings and
 * asynchronous I/O queues that existed before tracing started are reported first, as calls with
 * zero duration.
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

  /**
   * Called when a rename has replaced a file, a file was created without a name, or an open file
   * was deleted before tracing started.
   */
  void displaced(long file, long ns);

  /** Notes how many names a file really had at a time, which may be before the latest calls. */
  void linksCounted(long file, int links, long ns);

  /**
   * Takes a call that has returned. If its path is empty although it has a file, or is a rename or
   * a deletion, the name could not be found out.
   *
   * @param disk null if it is not known
   * @param blocks the state of the blocks before a write; null for other calls, or if it is not
   *     known
   */
  void returned(FileCall call, Disk disk, Blocks blocks);
}
