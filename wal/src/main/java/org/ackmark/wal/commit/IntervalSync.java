package org.ackmark.wal.commit;

import java.io.IOException;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.thread.Joining;

/**
 * The commit policy that acknowledges records once written, like {@link NeverSync}, and syncs
 * periodically in the background. Acknowledged but unsynced data is bounded by age and by size:
 * while either limit is exceeded, no further record is acknowledged. (Cassandra's periodic commit
 * log also blocks writers, but has only an age limit.)
 *
 * <p>The limits are checked after a write, immediately before the acknowledgement, so they hold
 * even if the kernel delays the write. A background sync starts as soon as the unsynced data
 * reaches half of either limit. Writers can therefore continue while the sync runs.
 */
final class IntervalSync extends NeverSync {
  private static final long POLL_INTERVAL_MS = 1000;
  private static final long NONE = Long.MAX_VALUE;

  /** A write is at most this fraction of the byte limit, so writers hardly notice the parts. */
  private static final int WRITES_IN_LAG = 8;

  /** The fraction of the lag that is left for callers to learn of an acknowledgement. */
  private static final int NOTIFICATIONS_IN_LAG = 10;

  private final Progress progress;
  private final long pauseNs;
  private final long lagNs;
  private final long lagBytes;
  private final long writeCapBytes;
  private final Thread syncer;

  // The writers at a limit. They wait for a number of changes, which no truncation takes back.
  private final Waiters held = new Waiters();
  private final Epoch unbroken = new Epoch();
  private final Waiters.Settled changed = seen -> seen != this.changes;

  private volatile long syncedBytes; // total written when the last successful sync began

  // guarded by this
  private long syncingBytes; // total written when the last sync began
  private long syncingSinceNs = NONE; // first acknowledgement before the last sync began
  private long unsyncedSinceNs = NONE; // first acknowledgement after that
  private boolean idle;
  private boolean hurried;
  private volatile boolean closed;
  private volatile long changes; // syncs, and the syncer's end

  IntervalSync(LogCore core) {
    super(core);
    WalOptions options = core.options();
    this.progress = core.progress();
    this.lagNs = options.lagNs() - options.lagNs() / NOTIFICATIONS_IN_LAG;
    this.pauseNs = Math.min(options.intervalNs(), Math.max(1, options.lagNs() / 2));
    this.lagBytes = options.lagBytes();
    this.writeCapBytes = Math.clamp(lagBytes / WRITES_IN_LAG, 1, options.groupCapBytes());
    progress.admit(progress.writtenLsn());
    this.syncer = LogThreads.start("ackmark-syncer", this::work);
  }

  @Override
  long write() throws IOException, InterruptedException {
    if (unsyncedBytes() >= lagBytes) {
      awaitRoom();
    }
    long bytes = core().write(Long.MAX_VALUE, writeCapBytes, syncedBytes + lagBytes);
    acknowledge();
    return bytes;
  }

  @Override
  void writeWithoutWaiting(long lsn) throws IOException {
    core().write(lsn, writeCapBytes, syncedBytes + lagBytes);
    var _ = tryAcknowledge(progress.writtenLsn());
  }

  @Override
  long writeUninterruptibly() throws IOException {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return write();
        } catch (InterruptedException e) {
          interrupted = true; // an append waits even when interrupted
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void awaitRoom() throws IOException, InterruptedException {
    for (long seen = changes; unsyncedBytes() >= lagBytes; seen = changes) {
      awaitSync(seen);
    }
  }

  /** Acknowledges the written records as soon as the limits allow it; blocks until then. */
  private void acknowledge() throws IOException, InterruptedException {
    long lsn = progress.writtenLsn(); // read first, so the bytes cover at least these records
    for (long seen = changes; !tryAcknowledge(lsn); seen = changes) {
      awaitSync(seen);
    }
  }

  /** Acknowledges the written records up to {@code lsn}; returns false if a limit forbids that. */
  private synchronized boolean tryAcknowledge(long lsn) {
    if (core().writtenBytes() - syncingBytes >= lagBytes / 2) {
      hurry();
    } else if (idle) {
      idle = false;
      notifyAll();
    }
    while (Math.min(lsn, progress.writtenLsn()) > progress.acknowledgedLsn()) { // a cut lowers it
      long nowNs = System.nanoTime();
      if (unsyncedBytes() <= lagBytes && (oldestNs() == NONE || nowNs - oldestNs() <= lagNs)) {
        unsyncedSinceNs = unsyncedSinceNs == NONE ? nowNs : unsyncedSinceNs;
        progress.admit(lsn);
      } else {
        return false;
      }
    }
    return true;
  }

  private long unsyncedBytes() {
    return core().writtenBytes() - syncedBytes;
  }

  private long oldestNs() {
    return Math.min(syncingSinceNs, unsyncedSinceNs);
  }

  /** Does not wait on the monitor, which would wake the writers one after another. */
  private void awaitSync(long seenChanges) throws IOException, InterruptedException {
    progress.requireWorking();
    hurry();
    endTurn();
    long pollMs = closed ? 1 : POLL_INTERVAL_MS; // after closing, the closing thread syncs
    held.await(seenChanges, unbroken, changed, System.nanoTime() + pollMs * 1_000_000);
  }

  private synchronized void hurry() {
    if (!hurried) {
      hurried = true;
      notifyAll();
    }
  }

  private void work() {
    try {
      while (awaitTurn()) {
        core().awaitWrite(); // else the sync may miss a write that is counted in syncingBytes
        core().sync();
        synced();
        wakeHeld();
        progress.announce();
      }
    } catch (Throwable e) {
      progress.fail(e);
      wakeHeld(); // threads that wait at a limit must learn of the failure
    }
  }

  private synchronized boolean awaitTurn() {
    while (!closed && !hurried && progress.writtenLsn() == progress.durableLsn()) {
      idle = true;
      waitQuietly(POLL_INTERVAL_MS);
    }
    idle = false;
    long dueNs = Math.min(oldestNs(), System.nanoTime()) + pauseNs;
    long left;
    while (!closed && !hurried && (left = dueNs - System.nanoTime()) > 0) {
      waitQuietly(Math.clamp(left / 1_000_000, 1, POLL_INTERVAL_MS));
    }
    hurried = false;
    syncingBytes = core().writtenBytes();
    syncingSinceNs = oldestNs();
    unsyncedSinceNs = NONE;
    return !closed;
  }

  private synchronized void synced() {
    syncedBytes = syncingBytes;
    syncingSinceNs = NONE;
  }

  private void wakeHeld() {
    synchronized (this) {
      changes++;
    }
    held.wake(changed);
  }

  @SuppressWarnings("WaitNotInLoop") // the callers check in a loop
  private void waitQuietly(long maxMs) {
    try {
      wait(maxMs);
    } catch (InterruptedException e) {
      // no thread interrupts the syncer to stop it; close does that
    }
  }

  @Override
  public void close() {
    super.close();
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    wakeHeld();
    Joining.uninterruptibly(syncer);
  }
}
