package org.ackmark.wal.spi;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.RecordVisitor;

/**
 * Adds counters to a third-party log that does not implement {@link CountingLog}. It counts
 * appends, and tracks the highest record ID (token) appended and the highest acknowledged. Tokens
 * need not be consecutive. Thread-safe; uses striped counters to avoid contention.
 */
final class CountedLog implements CountingLog {
  private final ForeignLog log;
  private final LongAdder appends = new LongAdder();
  private final LongAccumulator appended = new LongAccumulator(Math::max, 0);
  private final LongAccumulator acknowledged = new LongAccumulator(Math::max, 0);

  CountedLog(ForeignLog log) {
    this.log = log;
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    long token = log.append(record);
    appends.increment();
    appended.accumulate(token);
    return token;
  }

  @Override
  public void await(long token) throws IOException, InterruptedException {
    log.await(token);
    acknowledged.accumulate(token);
  }

  @Override
  public boolean await(long token, AckListener listener) {
    if (listener instanceof AckListener.Brief) {
      return log.await(
          token, (AckListener.Brief) (at, failure) -> notifyListener(listener, at, failure));
    }
    return log.await(token, (at, failure) -> notifyListener(listener, at, failure));
  }

  private void notifyListener(AckListener listener, long token, IOException failure) {
    if (failure == null) {
      acknowledged.accumulate(token);
    }
    listener.completed(token, failure);
  }

  long appends() {
    return appends.sum();
  }

  @Override
  public long appendedToken() {
    return appended.get();
  }

  @Override
  public long acknowledgedToken() {
    return acknowledged.get();
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    log.replay(visitor);
  }

  @Override
  public void removeBefore(long token) throws IOException {
    log.removeBefore(token);
  }

  @Override
  public long syncs() {
    return log.syncs();
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
