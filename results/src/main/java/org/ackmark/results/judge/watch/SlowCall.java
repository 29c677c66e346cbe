package org.ackmark.results.judge.watch;

import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Labelled;

/**
 * The slowest system call during one latency spike in a traced program. Immutable.
 *
 * @param atNs start time, relative to the start of tracing
 * @param tookNs duration, which includes any wait for a CPU
 * @param family the {@link FileFamily#name} of its file, or the file's name if it is in no family
 * @param call the name of the system call, such as {@code fdatasync}
 * @param bytes the write size or, for a sync, the bytes written since the previous sync; 0 for
 *     other calls
 * @param duringSync whether it is a write that overlapped another thread's sync of the same file
 * @param unfinished whether it had not returned when the watch ended
 */
public record SlowCall(
    long atNs,
    long tookNs,
    String family,
    Waited waited,
    String call,
    long bytes,
    boolean duringSync,
    boolean unfinished) {

  /** The type of the slow operation. */
  public enum Waited implements Labelled {
    WRITE,
    SYNC,
    /** A write that syncs itself; the two can't be told apart. */
    SYNCED_WRITE,
    /** A call such as {@code rename}, {@code unlink}, {@code ftruncate} or {@code fallocate}. */
    OTHER
  }

  public SlowCall {
    Checks.present("family", family);
    Checks.present("waited", waited);
    Checks.present("call", call);
  }
}
