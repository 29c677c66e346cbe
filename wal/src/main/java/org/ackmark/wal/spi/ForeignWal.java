package org.ackmark.wal.spi;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.commit.Closing;

/**
 * Adapts a third-party log ({@link ForeignLog}) to the {@link Wal} interface for benchmarks. The
 * record IDs (tokens) returned by {@code append} serve as LSNs. If the log has no callbacks, a
 * virtual thread waits for each acknowledgement and then calls the listener. The adapter supports
 * only the durability level at which the third-party log acknowledges records.
 *
 * <p>A log that {@linkplain LogProvider#removesRecords removes records} does not say how many are
 * gone, so its LSNs do not last. A store on such a log refuses to open again after a snapshot. If
 * that snapshot is deleted, nothing shows that keys are missing.
 */
public final class ForeignWal implements Wal {
  private final LogProvider provider;
  private final Level level;
  private final CountingLog log;
  private final long openedToken;
  private final Closing closing;
  private final ExecutorService waiters = Executors.newVirtualThreadPerTaskExecutor();
  private volatile boolean renumbered; // the first record of a replay may not be that of LSN 1

  /** Wraps a log that {@code provider} opened. */
  public ForeignWal(LogProvider provider, ForeignLog log) {
    this.provider = provider;
    this.level = provider.guarantee() == Guarantee.POWER_LOSS ? Level.SYNCED : Level.WRITTEN;
    this.log = log instanceof CountingLog counting ? counting : new CountedLog(log);
    this.openedToken = this.log.appendedToken();
    this.closing = Closing.ofForeign(log::close);
    boolean knownEmpty = log instanceof CountingLog && openedToken == 0;
    this.renumbered = provider.removesRecords() && !knownEmpty;
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    int position = record.position();
    long token = log.append(record);
    record.position(position);
    return token;
  }

  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    requireOwn(level);
    log.await(lsn);
  }

  @Override
  public void await(long lsn, Level level, AckListener listener) {
    requireOwn(level);
    if (!log.await(lsn, listener)) {
      waiters.execute(() -> listener.completed(lsn, outcome(lsn, level)));
    }
  }

  private IOException outcome(long lsn, Level level) {
    try {
      await(lsn, level);
      return null;
    } catch (IOException e) {
      return e;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new IOException("interrupted while waiting for token=" + lsn, e);
    } catch (RuntimeException | Error e) { // else the listener would never be called
      return new IOException("log=" + provider.name() + " failed for token=" + lsn + ": " + e, e);
    }
  }

  private void requireOwn(Level level) {
    if (level != level()) {
      throw new IllegalArgumentException(
          "level=" + level + ": " + provider.name() + " supports only level " + level());
    }
  }

  @Override
  public Level level() {
    return level;
  }

  @Override
  public Guarantee guarantee() {
    return provider.guarantee();
  }

  @Override
  public long firstLsn() {
    return 1;
  }

  @Override
  public long appendedLsn() {
    return log.appendedToken();
  }

  @Override
  public long writtenLsn() {
    return log.acknowledgedToken();
  }

  @Override
  public long durableLsn() {
    return level() == Level.SYNCED ? log.acknowledgedToken() : 0;
  }

  /**
   * {@inheritDoc} If records may have been removed, it counts the others from 1, and throws an
   * {@link IOException} for any other {@code fromLsn}.
   */
  @Override
  public long replay(long fromLsn, RecordVisitor visitor) throws IOException {
    if (fromLsn < firstLsn()) {
      throw new IllegalArgumentException("fromLsn=" + fromLsn + " firstLsn=" + firstLsn());
    }
    if (renumbered && fromLsn > 1) {
      throw new IOException(
          "log=%s may have removed records, so it can't find lsn=%s. Only a log without removesRecords() can be continued from a snapshot; do not delete the snapshot, which holds the removed records"
              .formatted(provider.name(), fromLsn));
    }
    long[] last = {fromLsn - 1};
    log.replay((lsn, record) -> {
      if (lsn >= fromLsn) {
        visitor.visit(lsn, record);
        last[0] = lsn;
      }
    });
    return last[0];
  }

  /**
   * {@inheritDoc} A log that {@linkplain LogProvider#removesRecords removes records} is asked to,
   * and its failure is thrown as an {@link UncheckedIOException}. The mark never moves, because a
   * replay counts from 1.
   */
  @Override
  public void truncateBefore(long lsn) {
    long lastLsn = provider.removesRecords() ? writtenLsn() : durableLsn();
    if (lsn > lastLsn + 1) {
      throw new IllegalArgumentException("lsn=" + lsn + " durableLsn=" + lastLsn);
    }
    try {
      if (provider.removesRecords() && lsn > openedToken + 1) {
        renumbered = true;
        log.removeBefore(Math.min(lsn, lastLsn));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  @Override
  public void truncateAfter(long lsn) {
    throw new UnsupportedOperationException("log=" + provider.name() + " can't be truncated");
  }

  @Override
  public void skipTo(long lsn) {
    throw new UnsupportedOperationException("log=" + provider.name() + " can't skip records");
  }

  /** Counts only appends, and syncs if the third-party log counts them; the rest is 0. */
  @Override
  public WalCounters counters() {
    long appends =
        log instanceof CountedLog counted ? counted.appends() : log.appendedToken() - openedToken;
    return new WalCounters(appends, 0, 0, Math.max(0, log.syncs()), 0);
  }

  /**
   * {@inheritDoc} What is synced is up to the third-party log. Several calls behave as those of
   * {@link GroupedLog#close} do.
   */
  @Override
  public void close() throws IOException {
    waiters.close();
    closing.close();
  }
}
