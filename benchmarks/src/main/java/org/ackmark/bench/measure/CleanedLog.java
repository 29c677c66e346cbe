package org.ackmark.bench.measure;

import java.io.IOException;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.spi.ForeignWal;
import org.ackmark.wal.store.LogStore;

/** What a {@link Cleaner} needs of a log, which may be bare or under a store. Thread-safe. */
interface CleanedLog {
  WalCounters counters();

  long firstLsn();

  long lastLsn();

  /** Returns how far a truncation would reach now. */
  default long discardableLsn() {
    return lastLsn();
  }

  /** Blocks until the records up to this one are on the device. */
  void sync(long lsn) throws IOException, InterruptedException;

  /** Discards as many records as it may, and returns false if it may discard none. Blocks. */
  boolean truncate() throws IOException, InterruptedException;

  record Bare(Wal log) implements CleanedLog {
    @Override
    public WalCounters counters() {
      return log.counters();
    }

    @Override
    public long firstLsn() {
      return log.firstLsn();
    }

    @Override
    public long lastLsn() {
      return log.appendedLsn();
    }

    @Override
    public void sync(long lsn) throws IOException, InterruptedException {
      log.await(lsn, Level.SYNCED);
    }

    @Override
    public long discardableLsn() {
      return log instanceof ForeignWal ? log.writtenLsn() : log.durableLsn();
    }

    @Override
    public boolean truncate() throws IOException {
      long lsn = discardableLsn();
      if (lsn < log.firstLsn()) {
        return false;
      }
      log.truncateBefore(lsn);
      return true;
    }
  }

  /** A store may discard only the records that a snapshot replaces. */
  record UnderStore(LogStore store) implements CleanedLog {
    @Override
    public WalCounters counters() {
      return store.counters();
    }

    @Override
    public long firstLsn() {
      return store.snapshotLsn() + 1;
    }

    @Override
    public long lastLsn() {
      return store.visibleLsn();
    }

    @Override
    public void sync(long lsn) throws IOException, InterruptedException {
      store.sync();
    }

    @Override
    public boolean truncate() throws IOException, InterruptedException {
      store.snapshot();
      return true;
    }
  }
}
