package org.ackmark.quorum.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.commit.Turnstile;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Limits the bytes that W replicas have not written yet. An appender that finds no room, in that
 * buffer or in the leader's own log, waits its turn, so that small records can't pass a large one
 * for ever. All its waits share one deadline. Thread-safe.
 */
final class AppendGate {
  private static final int MAX_HEAP_FACTOR = 16;

  private final Leader leader;
  private final Workers workers;
  private final OwnDisk ownDisk;
  private final Wal ownLog;
  private final RecordSyncs ownSyncs;
  private final long maxBytes;
  private final Semaphore turn = new Semaphore(1, true);
  private final Turnstile appending = new Turnstile();
  private volatile boolean othersMayFill; // a thread that can wait for room has used much of it

  AppendGate(Leader leader, LogCluster cluster, OwnDisk ownDisk, Replica own) {
    this.leader = leader;
    this.workers = cluster.workers();
    this.ownDisk = ownDisk;
    this.ownLog = own.log();
    this.ownSyncs = own.syncs();
    this.maxBytes = cluster.options().bufferBytes();
  }

  /** Appends a record that no thread changes any more; blocks while there is no room. */
  long append(ByteBuffer record) throws IOException {
    long bytes = (long) record.remaining() + Records.OVERHEAD_BYTES;
    boolean mayBlock = workers.mayBlock();
    boolean othersWait = turn.availablePermits() == 0 || turn.hasQueuedThreads();
    boolean fits;
    try (Turnstile _ = appending.enter()) {
      fits = !(mayBlock && othersWait) && fits(bytes, mayBlock);
      long lsn = fits ? leader.tryAppend(record) : 0;
      if (lsn != 0) {
        return lsn;
      }
    }
    long deadlineNs = leader.deadlineNs();
    if (mayBlock) {
      return appendInTurn(record, bytes, deadlineNs);
    }
    if (!fits) {
      throw leader.notAppended();
    }
    return appendOwn(record, deadlineNs); // the own log needs no reply from the network
  }

  /** Also requests the sending of records that no caller waits for, when they fill a quarter. */
  private boolean fits(long bytes, boolean mayBlock) throws IOException {
    Leadership present = leader.requireWorking();
    long reachedLsn = present.lsnAt(level());
    long waiting = present.tail.bytesAfter(reachedLsn);
    if (waiting == 0 || waiting + bytes <= maxBytes / 4) {
      return true;
    }
    if (mayBlock && !othersMayFill) {
      othersMayFill = true;
    }
    long records = present.tail.lastLsn() - reachedLsn + 1;
    long needed = mayBlock ? waiting + bytes : withoutOverhead(waiting + bytes, records);
    boolean full = needed > maxBytes;
    if (full || present.unwantedBytes() > maxBytes / 4) {
      leader.want(level(), leader.appendedLsn());
    }
    // Threads that may block can keep the buffer full, though the replicas answer.
    return !full || (!mayBlock && othersMayFill && needed - maxBytes <= maxBytes);
  }

  /**
   * A thread that can't wait gets an error instead. So only its payload counts, as far as the heap
   * allows: then the replicas' own buffers fill first, and slow it down by their replies.
   */
  private static long withoutOverhead(long heapBytes, long records) {
    return Math.max(heapBytes - records * Records.OVERHEAD_BYTES, heapBytes / MAX_HEAP_FACTOR);
  }

  private Level level() {
    return ownLog.level() == Level.RECEIVED ? Level.RECEIVED : Level.WRITTEN;
  }

  private long appendInTurn(ByteBuffer record, long bytes, long deadlineNs) throws IOException {
    boolean[] acquired = {false};
    try {
      try {
        Uninterrupted.run(() ->
            acquired[0] = turn.tryAcquire(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS));
        if (!acquired[0]) {
          leader.requireWorking();
          throw leader.notAppended();
        }
        awaitRoom(bytes, deadlineNs);
        return appendOwn(record, deadlineNs);
      } finally {
        if (acquired[0]) {
          turn.release();
        }
      }
    } catch (Error e) { // the turn may be lost
      leader.failed(e);
      throw e;
    }
  }

  /** Waits only for earlier records, because threads that can't wait do not take turns. */
  private void awaitRoom(long bytes, long deadlineNs) throws IOException {
    long earlierLsn = leader.appendedLsn();
    while (!fits(bytes, true)) {
      long reachedLsn = leader.lsnAt(level());
      if (reachedLsn >= earlierLsn) {
        return;
      }
      if (deadlineNs - System.nanoTime() <= 0) {
        throw leader.notAppended();
      }
      leader.awaitQuietly(reachedLsn + (earlierLsn - reachedLsn + 1) / 2, level(), deadlineNs);
    }
  }

  private long appendOwn(ByteBuffer record, long deadlineNs) throws IOException {
    while (true) {
      if (!leader.awaitTerm(deadlineNs)) {
        throw leader.notAppended();
      }
      long lsn = leader.tryAppend(record);
      if (lsn != 0) {
        return lsn;
      }
      long writtenLsn = ownLog.writtenLsn();
      long lastLsn = leader.appendedLsn();
      if (lastLsn > writtenLsn) {
        // Half of the buffer is one write, unless each of its records waits for a sync.
        long records = ownSyncs.isQueued(writtenLsn + 1) ? 1 : (lastLsn - writtenLsn + 1) / 2;
        leader.awaitOwn(() -> ownDisk.awaitWritten(writtenLsn + records, deadlineNs), lastLsn);
      } else if (deadlineNs - System.nanoTime() <= 0) {
        throw leader.notAppended();
      }
    }
  }
}
