package org.ackmark.wal.commit;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.EntryHeader;

/**
 * A log without a file. It accepts records like the other logs and discards them, so it measures
 * the overhead of the benchmark itself. Its records reach {@link Level#RECEIVED} and no higher
 * level, and can't be replayed.
 */
public final class MemoryLog implements Wal {
  private final AppendRing ring;
  private final Progress progress;
  private final Object draining = new Object();
  private volatile long firstLsn = 1;
  private long skipped; // LSNs without a record; guarded by draining

  public MemoryLog(WalOptions options) {
    this.ring = new AppendRing(options.bufferBytes(), 0);
    this.progress = new Progress(ring, 0);
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    WalOptions.requireRecordBytes(record.remaining());
    try {
      while (true) {
        progress.requireWorking();
        long lsn = ring.offer(record);
        if (lsn != 0) {
          return lsn;
        }
        forget();
      }
    } catch (RuntimeException | Error e) {
      progress.requireWorking(); // it has failed if the record had its LSN
      throw e;
    }
  }

  private void forget() throws IOException {
    synchronized (draining) {
      progress.requireWorking();
      try {
        while (ring.hasNext()) {
          ring.advance(
              EntryHeader.entryBytes(EntryHeader.payloadBytes(ring.memory(), ring.offset())));
        }
        ring.release();
      } catch (Throwable e) {
        progress.fault.thrown = e;
        throw e;
      }
    }
  }

  @Override
  public void await(long lsn, Level level) throws IOException {
    requireReachable(lsn, level);
    progress.requireWorking();
  }

  @Override
  public void await(long lsn, Level level, AckListener listener) throws IOException {
    Epoch epoch = progress.epoch();
    requireReachable(lsn, level);
    progress.requireWorking();
    progress.completions().add(lsn, epoch, level, listener);
    progress.completions().added(lsn, level);
  }

  private void requireReachable(long lsn, Level level) {
    if (level != Level.RECEIVED) {
      throw new IllegalArgumentException(
          "level=" + level + ": an in-memory log supports only level RECEIVED");
    }
    progress.requireAppended(lsn);
  }

  @Override
  public Level level() {
    return Level.RECEIVED;
  }

  @Override
  public boolean isCompletionThread() {
    return progress.completions().isCurrent();
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.NOTHING;
  }

  @Override
  public long firstLsn() {
    return firstLsn;
  }

  @Override
  public long appendedLsn() {
    return ring.appendedLsn();
  }

  @Override
  public long writtenLsn() {
    return 0;
  }

  @Override
  public long durableLsn() {
    return 0;
  }

  /** {@inheritDoc} Visits nothing, because the records were discarded. */
  @Override
  public long replay(long fromLsn, RecordVisitor visitor) throws IOException {
    progress.requireWorking();
    requireFrom(fromLsn);
    return fromLsn - 1;
  }

  private void requireFrom(long lsn) {
    if (lsn < firstLsn) {
      throw new IllegalArgumentException("lsn=" + lsn + " firstLsn=" + firstLsn);
    }
  }

  /** {@inheritDoc} The mark never moves, because no record is ever durable. */
  @Override
  public void truncateBefore(long lsn) throws IOException {
    progress.requireWorking();
    if (lsn > firstLsn) {
      throw new IllegalArgumentException("lsn=" + lsn + " durableLsn=" + durableLsn());
    }
  }

  /** Not supported, because the records were discarded. */
  @Override
  public void truncateAfter(long lsn) {
    throw new UnsupportedOperationException("an in-memory log can't be truncated, lsn=" + lsn);
  }

  @Override
  public void skipTo(long lsn) throws IOException {
    progress.requireWorking();
    requireFrom(lsn);
    synchronized (draining) {
      skipped += lsn - 1 - ring.appendedLsn();
      progress.cutAfter(0, lsn - 1);
      firstLsn = lsn;
    }
  }

  @Override
  public WalCounters counters() {
    synchronized (draining) {
      return new WalCounters(ring.appendedLsn() - skipped, 0, 0, 0, 0);
    }
  }

  /** {@inheritDoc} Nothing is synced, so every call can take every step. */
  @Override
  public void close() {
    progress.completions().requireMayWait("close");
    progress.end(new WalClosedException("the log is closed"));
    synchronized (draining) {
      ring.free();
    }
    progress.completions().close();
    progress.completions().awaitEnd();
  }
}
