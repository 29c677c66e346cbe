package org.ackmark.bench.watch;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Tracks the unsynced writes to one traced file. When a sync returns, it has made durable only the
 * writes that completed before it started. To match writes with their sync, this class collects
 * writes in batches, and begins a new batch whenever a sync starts.
 */
final class WrittenFile {
  /** More wait only if syncs fail or their events are lost. */
  private static final int MAX_BATCHES = 64;

  private static final long OPEN = Long.MAX_VALUE;

  private static final class Batch {
    final long oldestNs;
    long bytes;
    long closedNs = OPEN;

    Batch(long oldestNs) {
      this.oldestNs = oldestNs;
    }
  }

  /** The family of its last write; null before the first. */
  Family family;

  final FileLinks links = new FileLinks();

  private final Deque<Batch> batches = new ArrayDeque<>(2); // oldest first
  private long syncBeganNs = Long.MIN_VALUE;
  private long syncEndedNs = Long.MIN_VALUE;

  boolean unsynced() {
    return !batches.isEmpty();
  }

  void wrote(long endNs, long bytes) {
    if (batches.isEmpty() || (batches.getLast().closedNs != OPEN && batches.size() < MAX_BATCHES)) {
      batches.addLast(new Batch(endNs));
    }
    batches.getLast().closedNs = OPEN;
    batches.getLast().bytes += bytes;
  }

  void syncBegan(long ns) {
    syncBeganNs = ns;
    closeBatch(ns);
  }

  void closeBatch(long ns) {
    if (!batches.isEmpty() && batches.getLast().closedNs == OPEN) {
      batches.getLast().closedNs = ns;
    }
  }

  void syncEnded(long ns) {
    syncEndedNs = ns;
  }

  /** Returns whether one of its syncs was in progress at any time since this one. */
  boolean syncedSince(long ns) {
    return syncBeganNs > syncEndedNs || syncEndedNs > ns;
  }

  /** Notes that a sync has succeeded, and returns the bytes that it made durable. */
  long madeDurable(long startNs, long endNs) {
    return remove(startNs, endNs, true);
  }

  /** Notes that its data is gone. */
  void discard(long ns) {
    if (unsynced()) {
      family.deleted(remove(OPEN, ns, true));
    }
  }

  /** Notes that its data is followed no further. */
  void leave(long ns) {
    if (links.none()) { // such data waits for nothing
      batches.forEach(batch -> family.deleted(batch.bytes));
      batches.clear();
    } else if (unsynced()) {
      family.left(remove(OPEN, ns, false));
    }
  }

  private long remove(long closedByNs, long nowNs, boolean ended) {
    long bytes = 0;
    while (!batches.isEmpty() && batches.getFirst().closedNs <= closedByNs) {
      Batch batch = batches.removeFirst();
      family.waited(nowNs - batch.oldestNs, ended);
      bytes += batch.bytes;
    }
    return bytes;
  }
}
