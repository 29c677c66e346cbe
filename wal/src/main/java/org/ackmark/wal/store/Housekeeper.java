package org.ackmark.wal.store;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.BoundedMark;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.thread.Joining;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * The key-value store's background thread, which takes a snapshot after a configured number of
 * records or bytes, or when the store has shrunk, and periodically discards obsolete log records. A
 * failure is reported through {@link LogStore#housekeepingFailure}. After a failure the log keeps
 * growing, but no acknowledged write is at risk. A failed snapshot is retried after the same number
 * of records or bytes.
 */
final class Housekeeper {
  /** A small store would otherwise be saved all the time. Replayed in a fraction of a second. */
  private static final long MIN_LOG_BYTES = 64 << 20;

  /**
   * A store that has halved is saved again if that frees this much. All these cost one snapshot.
   */
  private static final long MIN_FREED_BYTES = 1 << 20;

  private final Wal log;
  private final ApplyQueue queue;
  private final Snapshots snapshots;
  private final StoreOptions options;
  private final boolean keepsHistory;
  private final Thread thread;

  private volatile boolean stopping;
  private volatile Exception failure; // of the latest attempt; null if it succeeded
  private volatile long attemptedLsn; // where the latest attempt at a snapshot began
  private volatile long attemptedBytes;

  private Housekeeper(
      Wal log, ApplyQueue queue, Snapshots snapshots, StoreOptions options, boolean keepsHistory) {
    this.log = log;
    this.keepsHistory = keepsHistory;
    this.queue = queue;
    this.snapshots = snapshots;
    this.options = options;
    this.attemptedLsn = snapshots.durableLsn();
    this.thread = Thread.ofPlatform().daemon().name("ackmark-store").unstarted(this::run);
  }

  /** Starts the thread unless it would have nothing to do. Blocks on disk I/O. */
  static Optional<Housekeeper> start(
      Disk disk, Wal log, ApplyQueue queue, Snapshots snapshots, StoreOptions options)
      throws IOException {
    boolean byDefault = options.snapshotEveryBytes() == StoreOptions.BY_DEFAULT;
    boolean hasDirectory = log.directory().isPresent();
    if (byDefault && !hasDirectory) {
      return start(disk, log, queue, snapshots, options.withSnapshotEveryBytes(0));
    }
    if (hasDirectory && !byDefault) {
      BoundedMark.set(disk, options.snapshotEveryBytes() == StoreOptions.AS_MANY_AS_STORED);
    } else if (byDefault && queue.visible().lsn() == 0 && !ReplicaDirectory.holdsTerms(disk)) {
      BoundedMark.set(disk, true); // a new replica has done that, if its followers take snapshots
    }
    if (options.snapshotEveryRecords() == 0
        && options.snapshotEveryBytes() == 0
        && options.cleanEvery().isZero()) {
      return Optional.empty();
    }
    boolean keepsHistory = byDefault && !BoundedMark.isIn(disk);
    return Optional.of(new Housekeeper(log, queue, snapshots, options, keepsHistory).started());
  }

  private Housekeeper started() {
    thread.start();
    return this;
  }

  /** Returns one that continues the work of this one, which has been closed. */
  Housekeeper resumed() {
    return new Housekeeper(log, queue, snapshots, options, keepsHistory).started();
  }

  Optional<Exception> failure() {
    long unsavedBytes = queue.visible().logBytes() - snapshots.savedLogBytes();
    if (failure == null && keepsHistory && unsavedBytes >= MIN_LOG_BYTES) {
      return log.directory().map(Housekeeper::notCleaned);
    }
    return Optional.ofNullable(failure);
  }

  private static IOException notCleaned(Disk disk) {
    return new IOException(
        "the log in directory=%s keeps growing, because StoreOptions.DEFAULTS deletes no records that were written with other options, by version 1.4.0 or earlier, or on replicas with snapshots=false. Use StoreOptions.BOUNDED to delete them, or StoreOptions.MANUAL to keep them"
            .formatted(disk));
  }

  /** Called when a write has become visible. Cheap, never blocks. */
  void wroteSome() {
    if (snapshotDue()) {
      LockSupport.unpark(thread);
    }
  }

  private boolean snapshotDue() {
    StoreState now = queue.visible();
    long records = options.snapshotEveryRecords();
    long stored = now.table().bytes();
    boolean bounded = options.snapshotEveryBytes() < 0 && !keepsHistory;
    long bytes = bounded ? Math.max(MIN_LOG_BYTES, stored) : options.snapshotEveryBytes();
    return (records > 0 && now.lsn() - attemptedLsn >= records)
        || (bytes > 0 && now.logBytes() - attemptedBytes >= bytes)
        || (bounded && snapshots.savedBytes() - stored >= Math.max(MIN_FREED_BYTES, stored));
  }

  private void run() {
    long intervalNs = options.cleanEvery().toNanos();
    long cleanedNs = System.nanoTime();
    if (snapshotDue()) { // even if closing has begun: a store may always be closed soon after
      // opening
      attemptSnapshot();
    }
    while (!stopping) {
      Thread.interrupted(); // only closing stops this thread, and it could not sleep otherwise
      if (snapshotDue()) {
        attemptSnapshot();
      } else if (intervalNs > 0 && System.nanoTime() - cleanedNs >= intervalNs) {
        cleanedNs = System.nanoTime();
        attempt(snapshots::clean);
      } else if (intervalNs > 0) {
        LockSupport.parkNanos(this, cleanedNs + intervalNs - System.nanoTime());
      } else {
        LockSupport.park(this);
      }
    }
  }

  private void attemptSnapshot() {
    StoreState now = queue.visible();
    attemptedLsn = now.lsn();
    attemptedBytes = now.logBytes();
    attempt(snapshots::take);
  }

  private void attempt(Uninterrupted.Wait<IOException> step) {
    try {
      Uninterrupted.run(step);
      failure = null;
    } catch (IOException | RuntimeException e) {
      failure = e;
    } catch (Error e) { // such as too little memory for a snapshot: the next attempt may succeed
      failure = new IOException("the automatic snapshot or log cleanup failed: " + e, e);
    }
  }

  void close() {
    stopping = true;
    LockSupport.unpark(thread);
    Joining.uninterruptibly(thread);
  }
}
