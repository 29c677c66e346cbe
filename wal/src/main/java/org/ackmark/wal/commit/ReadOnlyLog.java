package org.ackmark.wal.commit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.ReadOnlyLogException;

/** A replica's log that was opened without the replica. Refuses every change to its records. */
final class ReadOnlyLog implements Wal {
  private final Wal log;
  private final Disk disk;

  ReadOnlyLog(Wal log, Disk disk) {
    this.log = log;
    this.disk = disk;
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    throw new ReadOnlyLogException("append", disk);
  }

  @Override
  public long tryAppend(ByteBuffer record) throws IOException {
    throw new ReadOnlyLogException("tryAppend", disk);
  }

  @Override
  public void truncateBefore(long lsn) throws IOException {
    throw new ReadOnlyLogException("truncateBefore", disk);
  }

  @Override
  public void truncateAfter(long lsn) throws IOException {
    throw new ReadOnlyLogException("truncateAfter", disk);
  }

  @Override
  public void skipTo(long lsn) throws IOException {
    throw new ReadOnlyLogException("skipTo", disk);
  }

  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    log.await(lsn, level);
  }

  @Override
  public void await(long lsn, Level level, AckListener listener) throws IOException {
    log.await(lsn, level, listener);
  }

  @Override
  public boolean isCompletionThread() {
    return log.isCompletionThread();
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

  @Override
  public long follow(long fromLsn, Level level, RecordVisitor visitor)
      throws IOException, InterruptedException {
    return log.follow(fromLsn, level, visitor);
  }

  @Override
  public Optional<Disk> directory() {
    return log.directory();
  }

  @Override
  public long originOf(long lsn) {
    return log.originOf(lsn);
  }

  @Override
  public WalCounters counters() {
    return log.counters();
  }

  @Override
  public void close() throws IOException {
    log.close();
  }
}
