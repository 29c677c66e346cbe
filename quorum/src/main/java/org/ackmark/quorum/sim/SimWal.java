package org.ackmark.quorum.sim;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.WalCounters;

/**
 * A log wrapper that simulates disk latency in virtual time and calls listeners on the simulation
 * thread. The actual write and sync happen at the end of the delay, so a crash during the delay
 * prevents them. Listeners that wait for the same durability level are called in the order in which
 * they were added. Blocking calls go directly to the log and take no virtual time.
 */
final class SimWal implements Wal {
  private final Wal log;
  private final SimTimer timer;
  private final Supplier<DiskSpeed> speed;
  private final LongSupplier bytesPerSecond;
  private final Deque<Waiter> waiters = new ArrayDeque<>();
  private final Map<Level, Long> busyUntilNs = new EnumMap<>(Level.class);
  private long unsyncedBytes; // appended since the last sync was requested
  private boolean closed;

  /** Wraps a log that nothing else uses. No listener is called after the end of the timer. */
  SimWal(Wal log, SimTimer timer, Supplier<DiskSpeed> speed, LongSupplier bytesPerSecond) {
    this.log = log;
    this.timer = timer;
    this.speed = speed;
    this.bytesPerSecond = bytesPerSecond;
  }

  private record Waiter(long lsn, Level level, AckListener listener) {}

  @Override
  public void await(long lsn, Level level, AckListener listener) throws IOException {
    if (closed) {
      throw new WalClosedException("the log is closed, so it can't acknowledge lsn=" + lsn);
    }
    requireReachable(lsn, level);
    Waiter waiter = new Waiter(lsn, level, listener);
    waiters.add(waiter);
    timer.schedule(delayNs(level), () -> notifyWaiter(waiter));
  }

  private void requireReachable(long lsn, Level level) {
    if (lsn < 1 || lsn > log.appendedLsn()) {
      throw new IllegalArgumentException("lsn=" + lsn + " appendedLsn=" + log.appendedLsn());
    }
    if (log.level() == Level.RECEIVED && level != Level.RECEIVED) {
      throw new IllegalArgumentException(
          "level=" + level + ": this log supports only durability level RECEIVED");
    }
  }

  private long delayNs(Level level) {
    long nowNs = timer.nowNs();
    long dueNs = busyUntilNs.merge(level, nowNs + speed.get().delayNs(level), Math::max);
    if (level == Level.SYNCED) {
      dueNs += unsyncedBytes * 1_000_000_000 / bytesPerSecond.getAsLong();
      busyUntilNs.put(level, dueNs);
      unsyncedBytes = 0;
    }
    return dueNs - nowNs;
  }

  private void notifyWaiter(Waiter waiter) {
    if (waiters.remove(waiter)) { // otherwise a close or a truncation has called the listener
      waiter.listener.completed(waiter.lsn, outcome(waiter));
    }
  }

  private IOException outcome(Waiter waiter) {
    try {
      log.await(waiter.lsn, waiter.level);
      return null;
    } catch (IOException e) {
      return e;
    } catch (InterruptedException e) {
      throw new IllegalStateException("the simulation thread was unexpectedly interrupted", e);
    }
  }

  /** Closes the log, which syncs it, and calls the waiting listeners. */
  @Override
  public void close() throws IOException {
    if (closed) {
      return;
    }
    closed = true;
    IOException failure = null;
    try {
      log.close();
    } catch (IOException e) {
      failure = e;
      throw e;
    } finally {
      notifyWaiters(failure);
    }
  }

  private void notifyWaiters(IOException failure) {
    while (!waiters.isEmpty() && !timer.isOver()) {
      Waiter waiter = waiters.remove();
      waiter.listener.completed(waiter.lsn, failure);
    }
  }

  /** Truncates the log. Listeners of removed records are called as the next event. */
  @Override
  public void truncateAfter(long lsn) throws IOException {
    log.truncateAfter(lsn);
    List<Waiter> cut = waiters.stream().filter(waiter -> waiter.lsn > lsn).toList();
    notifyDropped(cut, new IOException("the log was truncated after lsn=" + lsn));
  }

  private void notifyDropped(List<Waiter> dropped, IOException failure) {
    waiters.removeAll(dropped);
    dropped.forEach(
        waiter -> timer.schedule(0, () -> waiter.listener.completed(waiter.lsn, failure)));
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    unsyncedBytes += record.remaining();
    return log.append(record);
  }

  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    log.await(lsn, level);
  }

  @Override
  public Level level() {
    return log.level();
  }

  @Override
  public Guarantee guarantee() {
    return log.guarantee();
  }

  @Override
  public long firstLsn() {
    return log.firstLsn();
  }

  @Override
  public long appendedLsn() {
    return log.appendedLsn();
  }

  @Override
  public long writtenLsn() {
    return log.writtenLsn();
  }

  @Override
  public long durableLsn() {
    return log.durableLsn();
  }

  @Override
  public long replay(long fromLsn, RecordVisitor visitor) throws IOException {
    return log.replay(fromLsn, visitor);
  }

  @Override
  public long replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    return log.replay(fromLsn, toLsn, visitor);
  }

  /** A simulation has only one thread. */
  @Override
  public boolean isCompletionThread() {
    return true;
  }

  @Override
  public void truncateBefore(long lsn) throws IOException {
    log.truncateBefore(lsn);
  }

  /** Skips to {@code lsn}. Waiting listeners are called as the next event. */
  @Override
  public void skipTo(long lsn) throws IOException {
    log.skipTo(lsn);
    notifyDropped(
        List.copyOf(waiters),
        new IOException("the record was discarded because the log skipped to lsn=" + lsn));
  }

  @Override
  public WalCounters counters() {
    return log.counters();
  }
}
