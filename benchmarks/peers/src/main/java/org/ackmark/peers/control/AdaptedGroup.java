package org.ackmark.peers.control;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.spi.CountingLog;

/**
 * Exposes Ackmark's own log through the third-party log interface, to measure the interface's
 * overhead. {@code append} returns the record's LSN.
 */
final class AdaptedGroup implements CountingLog {
  // As the benchmarks advance the low-water mark of a variant.
  private static final long RECYCLE_PERIOD_MS = 50;
  private static final int SEGMENTS_PER_MARK = 2;

  private final Wal log;
  private final ScheduledExecutorService recycler =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("recycler").factory());
  private long markedRolls; // used by the recycler
  private volatile IOException recyclingFailure;

  /** If {@code recycles} is true, old records are discarded periodically. */
  AdaptedGroup(Wal log, boolean recycles) {
    this.log = log;
    if (recycles) {
      ScheduledFuture<?> _ =
          recycler.scheduleWithFixedDelay(
              this::recycle, 0, RECYCLE_PERIOD_MS, TimeUnit.MILLISECONDS);
    }
  }

  private void recycle() {
    long rolls = log.counters().rolls();
    if (rolls - markedRolls >= SEGMENTS_PER_MARK && log.durableLsn() >= log.firstLsn()) {
      markedRolls = rolls;
      try {
        log.truncateBefore(log.durableLsn());
      } catch (IOException e) {
        recyclingFailure = e;
        recycler.shutdown();
      }
    }
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    return log.append(record);
  }

  @Override
  public void await(long token) throws IOException, InterruptedException {
    log.await(token, Level.SYNCED);
  }

  @Override
  public boolean await(long token, AckListener listener) {
    try {
      log.await(token, Level.SYNCED, listener);
    } catch (IOException e) {
      listener.completed(token, e);
    }
    return true;
  }

  @Override
  public long appendedToken() {
    return log.appendedLsn();
  }

  @Override
  public long acknowledgedToken() {
    return log.durableLsn();
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    log.replay(log.firstLsn(), (lsn, record) -> visitor.visit(lsn, record.slice()));
  }

  @Override
  public long syncs() {
    return log.counters().syncs();
  }

  @Override
  public void close() throws IOException {
    recycler.close();
    log.close();
    if (recyclingFailure != null) {
      throw recyclingFailure;
    }
  }
}
