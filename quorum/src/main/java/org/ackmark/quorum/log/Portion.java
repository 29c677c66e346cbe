package org.ackmark.quorum.log;

/**
 * The number of bytes to request or send in one message while a replica catches up. It adapts so
 * that a reply takes about one {@link LogOptions#retry}: on a narrow link, progress then shows long
 * before a timeout, and other messages do not wait behind a large one. Not thread-safe.
 */
final class Portion {
  private static final int MIN_BYTES = 4 << 10;
  private static final int FIRST_BYTES = 16 << 10;

  private final int maxBytes;
  private final long retryNs;
  private int bytes;

  Portion(LogCluster cluster) {
    this.maxBytes = cluster.batchBytes();
    this.retryNs = cluster.options().retry().toNanos();
    this.bytes = Math.min(FIRST_BYTES, maxBytes);
  }

  int bytes() {
    return bytes;
  }

  void answeredAfter(long elapsedNs) {
    if (elapsedNs < retryNs) {
      bytes = (int) Math.min(2L * bytes, maxBytes);
    } else if (elapsedNs > 2 * retryNs) {
      bytes = Math.min(Math.max(bytes / 2, MIN_BYTES), maxBytes);
    }
  }
}
