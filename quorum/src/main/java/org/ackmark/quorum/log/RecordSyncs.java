package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.commit.BatchListener;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Gives each record a sync of its own, on a replica whose log {@linkplain Wal#syncsEachCommit syncs
 * each commit}. Records travel in batches, so a wait for only the last one would be a group commit.
 *
 * <p>A replica that is far behind syncs all that it has at once. Otherwise it could never catch up
 * with replicas of the same speed, and a long queue would outlast its callers' timeout.
 * Thread-safe.
 */
final class RecordSyncs {
  private static final int MAX_BEHIND_RECORDS = 1024;

  /**
   * Leaves time for one more sync and the reply within the default timeout. Only the leader knows
   * of a shorter one, and calls for {@link #catchUp} then.
   */
  private static final long MAX_WAIT_NS = LogOptions.DEFAULTS.timeout().toNanos() * 3 / 5;

  private final Wal log;
  private final boolean enabled;
  private final LongSupplier committedLsn;
  private final Executor background;
  private final LongSupplier clockNs;
  private final AtomicBoolean catchingUp = new AtomicBoolean();
  private volatile long queuedLsn; // written under this

  RecordSyncs(Wal log, LongSupplier committedLsn, Executor background, LongSupplier clockNs) {
    this.log = log;
    this.enabled = log.syncsEachCommit();
    this.committedLsn = committedLsn;
    this.background = background;
    this.clockNs = clockNs;
  }

  /** Like {@link Wal#await(long, Level, AckListener)}; does not block. */
  void await(long lsn, Level level, AckListener.Brief reached) throws IOException {
    if (needsSeveral(lsn, level)) {
      queueUpTo(lsn);
    }
    log.await(lsn, level, reached);
  }

  /** Whether earlier records must get their syncs before this one can reach the level. */
  boolean needsSeveral(long lsn, Level level) {
    return enabled && level == Level.SYNCED && lsn > log.durableLsn() + 1;
  }

  /** Whether the record is written in its turn, without another request. */
  boolean isQueued(long lsn) {
    return lsn <= queuedLsn;
  }

  /** Must be called when the log has dropped records, because their LSNs are used again. */
  synchronized void truncated() {
    queuedLsn = 0;
  }

  private synchronized void queueUpTo(long lsn) throws IOException {
    long durableLsn = log.durableLsn();
    if (Math.max(lsn, committedLsn.getAsLong()) - durableLsn > MAX_BEHIND_RECORDS) {
      catchUp();
      return;
    }
    long queuedNs = clockNs.getAsLong();
    BatchListener synced =
        (_, failure) -> {
          // Records that a catch-up has covered must not start the next one.
          if (failure == null
              && lsn >= log.durableLsn()
              && clockNs.getAsLong() - queuedNs > MAX_WAIT_NS) {
            catchUp();
          }
        };
    for (long next = Math.max(queuedLsn, durableLsn) + 1; next <= lsn; next++) {
      log.await(next, Level.SYNCED, synced);
      queuedLsn = next;
    }
  }

  /** Syncs all records at once, in the background. */
  void catchUp() {
    if (enabled && catchingUp.compareAndSet(false, true)) {
      background.execute(this::syncAll);
    }
  }

  /** A blocking wait does not queue behind the listeners. */
  private void syncAll() {
    catchingUp.set(false); // first, because records that come during this sync may need another
    try {
      Uninterrupted.run(() -> log.await(log.appendedLsn(), Level.SYNCED));
    } catch (IOException | IllegalArgumentException e) {
      // the log has ended or was truncated, and tells its listeners so
    }
  }
}
