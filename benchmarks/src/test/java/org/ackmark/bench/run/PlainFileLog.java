package org.ackmark.bench.run;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.ForeignLog;

/**
 * The simplest log that keeps its guarantee, as an example of a foreign log: each record is its
 * length and its bytes at the end of a file, and a waiting thread syncs all earlier records.
 */
final class PlainFileLog implements ForeignLog {
  private final FileChannel file;
  private long appended; // guarded by this
  private long synced; // guarded by this
  private long syncs; // guarded by this

  PlainFileLog(Path directory) throws IOException {
    file =
        FileChannel.open(
            directory.resolve("plain.log"),
            StandardOpenOption.CREATE,
            StandardOpenOption.READ,
            StandardOpenOption.WRITE);
    // A kill can end a write between two pages.
    long end = readWholeRecords((lsn, record) -> {});
    file.truncate(end).position(end);
  }

  @Override
  public synchronized long append(ByteBuffer record) throws IOException {
    ByteBuffer entry = ByteBuffer.allocate(Integer.BYTES + record.remaining());
    entry.putInt(record.remaining()).put(record).flip();
    while (entry.hasRemaining()) {
      file.write(entry);
    }
    return ++appended;
  }

  @Override
  public synchronized void await(long token) throws IOException {
    if (synced < token) {
      long target = appended;
      file.force(false);
      synced = target;
      syncs++;
    }
  }

  @Override
  public synchronized void replay(RecordVisitor visitor) throws IOException {
    readWholeRecords(visitor);
  }

  /** Returns the offset behind the last whole record. */
  private long readWholeRecords(RecordVisitor visitor) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(file.size()));
    while (all.hasRemaining() && file.read(all, all.position()) >= 0) {
      // to the end
    }
    all.flip();
    for (long lsn = 1; all.remaining() > Integer.BYTES; lsn++) {
      int start = all.position() + Integer.BYTES;
      int bytes = all.getInt(all.position());
      if (bytes > all.limit() - start) {
        break;
      }
      visitor.visit(lsn, all.slice(start, bytes));
      all.position(start + bytes);
    }
    return all.position();
  }

  @Override
  public synchronized long syncs() {
    return syncs;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
