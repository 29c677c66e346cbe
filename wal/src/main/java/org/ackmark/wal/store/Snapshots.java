package org.ackmark.wal.store;

import java.io.Closeable;
import java.io.IOException;
import java.util.function.LongSupplier;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Takes key-value store snapshots, one at a time, and discards the log records that they cover,
 * while reads and writes continue. Crash safety depends on this order: first the log is synced,
 * then the snapshot is made durable, then the log's new start position (low-water mark) is made
 * durable, and only then are older segments deleted. Older snapshots are deleted last.
 */
final class Snapshots {
  private final Wal log;
  private final ApplyQueue queue;
  private final SnapshotFiles files;
  private final StoreOptions options;
  private final LogAges ages = new LogAges(); // used by the thread whose turn it is

  // Not a ReentrantLock, which a thread keeps if its stack overflows while it takes it.
  private Thread working; // whose turn it is; guarded by this, like the next field
  private boolean closed;
  private volatile long durableLsn;
  private volatile long savedBytes;
  private volatile long savedLogBytes;

  /** Starts with the durable snapshot {@code durableLsn}; 0 when there is none. */
  Snapshots(
      Wal log,
      ApplyQueue queue,
      SnapshotFiles files,
      StoreOptions options,
      long durableLsn,
      long savedBytes) {
    this.log = log;
    this.queue = queue;
    this.files = files;
    this.options = options;
    this.durableLsn = durableLsn;
    this.savedBytes = savedBytes;
    ages.sample(options.clockNs().getAsLong(), queue.visible().lsn());
  }

  long durableLsn() {
    return durableLsn;
  }

  /**
   * The size of the table in the latest snapshot, even a failed one, so that it is not repeated.
   */
  long savedBytes() {
    return savedBytes;
  }

  /** The {@link StoreState#logBytes} that the newest durable snapshot covers. */
  long savedLogBytes() {
    return savedLogBytes;
  }

  long take() throws IOException, InterruptedException {
    try {
      awaitTurn();
      StoreState state = queue.visible();
      savedBytes = state.table().bytes();
      if (state.lsn() > durableLsn) {
        syncLog(log, state.lsn());
        write(state);
        durableLsn = state.lsn();
        savedLogBytes = state.logBytes();
      }
      // A log that refuses every cleaning must not collect snapshots too.
      try (Closeable _ = () -> files.deleteOlder(durableLsn)) {
        raiseLowWaterMark();
      }
      return durableLsn;
    } finally {
      endTurn();
    }
  }

  private void write(StoreState state) throws IOException {
    try {
      files.write(state, new SyncedBytes());
    } catch (NoSpaceException e) {
      if (!log.releaseSpares()) {
        throw e;
      }
      files.write(state, new SyncedBytes());
    }
  }

  /**
   * Counts the log's bytes as of its last sync. Beside a log that does not sync, no write waits for
   * the snapshot's syncs. In {@code async} it may, once a sync is later than its limit.
   */
  private final class SyncedBytes implements LongSupplier {

    private long syncedLsn = log.durableLsn();
    private long bytes = queue.visible().logBytes();

    @Override
    public long getAsLong() {
      if (log.durableLsn() != syncedLsn) {
        syncedLsn = log.durableLsn();
        bytes = queue.visible().logBytes();
      }
      return bytes;
    }
  }

  static void syncLog(Wal log, long lsn) throws IOException, InterruptedException {
    try {
      log.await(lsn, Level.SYNCED);
    } catch (IllegalArgumentException e) { // the record exists, so the log refuses the level
      throw new UnsupportedOperationException(
          "a log with guarantee="
              + log.guarantee()
              + " can't be synced, so it does not support snapshots",
          e);
    }
  }

  void clean() throws IOException, InterruptedException {
    try {
      awaitTurn();
      raiseLowWaterMark();
    } finally {
      endTurn();
    }
  }

  private void raiseLowWaterMark() throws IOException {
    ages.sample(options.clockNs().getAsLong(), queue.visible().lsn());
    long wanted = options.lowWaterMark().firstKeptLsn(durableLsn, ages);
    long mark = Math.min(wanted, durableLsn + 1);
    if (mark > log.firstLsn()) {
      log.truncateBefore(mark);
    }
  }

  private synchronized void awaitTurn() throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    awaitIdle();
    if (closed) {
      throw new WalClosedException("the store is closed");
    }
    working = Thread.currentThread();
  }

  private synchronized void awaitIdle() throws InterruptedException {
    while (working != null) {
      wait();
    }
  }

  private synchronized void endTurn() {
    if (working == Thread.currentThread()) {
      working = null;
      notifyAll();
    }
  }

  /** Waits for a snapshot in progress and refuses later ones. */
  synchronized void close() {
    closed = true;
    Uninterrupted.run(this::awaitIdle);
  }

  /** Undoes {@link #close}. */
  synchronized void resume() {
    closed = false;
  }
}
