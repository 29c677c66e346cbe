package org.ackmark.wal.commit;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.wal.ForwardingWal;
import org.ackmark.wal.Wal;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.ReadOnlyLogException;

/** A replica's log that was opened without the replica. Refuses every change to its records. */
final class ReadOnlyLog extends ForwardingWal {
  private final Disk disk;

  ReadOnlyLog(Wal log, Disk disk) {
    super(log);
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
  public boolean releaseSpares() {
    return false;
  }
}
