package org.ackmark.wal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.ackmark.wal.io.Disk;

/**
 * A {@link Wal} that passes every call to another, also the calls that later versions add. Extend
 * it to observe a log. Only {@code commit} is not passed on: it calls this object's {@code await}.
 * Thread-safe if the delegate is.
 *
 * <p>No other method calls another of this object, so override these together:
 *
 * <ul>
 *   <li>{@code append} and {@code tryAppend}, which the leader of a replicated log calls instead;
 *   <li>both forms of {@code await};
 *   <li>both forms of {@code replay}, and {@code follow}.
 * </ul>
 */
public class ForwardingWal implements Wal {
  private final Wal delegate;

  /** Creates a log that passes calls to {@code delegate}, and closes it in the end. */
  protected ForwardingWal(Wal delegate) {
    this.delegate = delegate;
  }

  /** The wrapped log, by which a backup recognises a replicated one. */
  public final Wal delegate() {
    return delegate;
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    return delegate.append(record);
  }

  @Override
  public long tryAppend(ByteBuffer record) throws IOException {
    return delegate.tryAppend(record);
  }

  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    delegate.await(lsn, level);
  }

  @Override
  public void await(long lsn, Level level, AckListener listener) throws IOException {
    delegate.await(lsn, level, listener);
  }

  @Override
  public boolean isCompletionThread() {
    return delegate.isCompletionThread();
  }

  @Override
  public boolean syncsEachCommit() {
    return delegate.syncsEachCommit();
  }

  @Override
  public boolean delaysSyncs() {
    return delegate.delaysSyncs();
  }

  @Override
  public Level level() {
    return delegate.level();
  }

  @Override
  public Guarantee guarantee() {
    return delegate.guarantee();
  }

  @Override
  public long firstLsn() {
    return delegate.firstLsn();
  }

  @Override
  public long appendedLsn() {
    return delegate.appendedLsn();
  }

  @Override
  public long writtenLsn() {
    return delegate.writtenLsn();
  }

  @Override
  public long durableLsn() {
    return delegate.durableLsn();
  }

  @Override
  public long replay(long fromLsn, RecordVisitor visitor) throws IOException {
    return delegate.replay(fromLsn, visitor);
  }

  @Override
  public long replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    return delegate.replay(fromLsn, toLsn, visitor);
  }

  @Override
  public long follow(long fromLsn, Level level, RecordVisitor visitor)
      throws IOException, InterruptedException {
    return delegate.follow(fromLsn, level, visitor);
  }

  @Override
  public void truncateBefore(long lsn) throws IOException {
    delegate.truncateBefore(lsn);
  }

  @Override
  public void truncateAfter(long lsn) throws IOException {
    delegate.truncateAfter(lsn);
  }

  @Override
  public void skipTo(long lsn) throws IOException {
    delegate.skipTo(lsn);
  }

  @Override
  public boolean releaseSpares() throws IOException {
    return delegate.releaseSpares();
  }

  @Override
  public Optional<Disk> directory() {
    return delegate.directory();
  }

  @Override
  public long originOf(long lsn) {
    return delegate.originOf(lsn);
  }

  @Override
  public WalCounters counters() {
    return delegate.counters();
  }

  @Override
  public void close() throws IOException {
    delegate.close();
  }
}
