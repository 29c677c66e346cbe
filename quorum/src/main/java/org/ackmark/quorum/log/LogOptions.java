package org.ackmark.quorum.log;

import java.time.Duration;

/**
 * The settings of a replicated log; immutable. The buffer and the tail count 100 bytes for each
 * record beside its length, which is what it takes on the heap. The window and the batch count each
 * record as at least 100 bytes.
 *
 * <p>A thread that can't wait for room, such as the network's, is refused only when the payload
 * alone fills the buffer, or the records take 16 times its size on the heap.
 *
 * @param timeout how long a caller waits for a write quorum (W replicas) before it gets an error,
 *     and how long a starting leader may go without progress. Replicas that sync each record share
 *     one sync when a caller has waited for about half of it. If the quorum's level is below {@code
 *     SYNCED}, a blocking sync, and a start that waits for syncs, may take 24 times as long
 * @param retry the time without a reply after which a request to a replica is retried; should be
 *     longer than a sync takes
 * @param bufferBytes the maximum total size of the records that a write quorum has not yet written;
 *     an append waits while this limit is exceeded
 * @param tailBytes the maximum number of bytes of records kept in memory until every replica has
 *     written them; at least {@code bufferBytes}
 * @param windowBytes the maximum number of bytes of records in flight to one replica
 * @param batchBytes the maximum number of bytes of records in one message and in one read from the
 *     log, unless a single record is larger
 */
public record LogOptions(
    Duration timeout,
    Duration retry,
    long bufferBytes,
    long tailBytes,
    long windowBytes,
    int batchBytes) {
  /** Timeout 5 s, retry 200 ms, and 8, 16, 4 and 1 MiB for the four sizes. */
  public static final LogOptions DEFAULTS =
      new LogOptions(
          Duration.ofSeconds(5), Duration.ofMillis(200), 8 << 20, 16 << 20, 4 << 20, 1 << 20);

  /** Validates the arguments. */
  public LogOptions {
    if (timeout.toNanos() <= 0 || retry.toNanos() <= 0) {
      throw new IllegalArgumentException("timeout=" + timeout + " retry=" + retry);
    }
    if (bufferBytes < 1 || tailBytes < bufferBytes || windowBytes < 1 || batchBytes < 1) {
      throw new IllegalArgumentException(
          "bufferBytes=%s tailBytes=%s windowBytes=%s batchBytes=%s"
              .formatted(bufferBytes, tailBytes, windowBytes, batchBytes));
    }
  }

  /** Returns a copy with the given timeout and retry interval. */
  public LogOptions withTimes(Duration newTimeout, Duration newRetry) {
    return new LogOptions(newTimeout, newRetry, bufferBytes, tailBytes, windowBytes, batchBytes);
  }

  /** Returns a copy with the given memory and message size limits, in bytes. */
  public LogOptions withBytes(long buffer, long tail, long window, int batch) {
    return new LogOptions(timeout, retry, buffer, tail, window, batch);
  }
}
