package org.ackmark.peers.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.ackmark.peers.Preallocation;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.spi.GroupedLog;
import org.ackmark.wal.spi.RecordGroup;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** Stores log records in RocksDB, keyed by record number starting at 1. */
final class RocksStore implements GroupedLog.Store {
  static final long MEMTABLE_BYTES = 1L << 30;

  /**
   * RocksDB reserves a memtable's size for each log file, which would fill the crash lab's disks.
   */
  private static final int MEMTABLES_ON_A_DISK = 16;

  private static final int FILLER_BYTES = 16 << 10;

  private final Options options = new Options().setCreateIfMissing(true);
  private final WriteOptions writes = new WriteOptions();
  private final WriteBatch batch = new WriteBatch();
  private final ByteBuffer key = ByteBuffer.allocateDirect(Long.BYTES);
  private final RocksDB database;
  private final long recordsBefore;
  private long last;

  RocksStore(Path directory, boolean synced, long memtableBytes) throws RocksDBException {
    long diskBytes = directory.toFile().getTotalSpace();
    options.setWriteBufferSize(
        Math.max(Preallocation.bytes(), Math.min(memtableBytes, diskBytes / MEMTABLES_ON_A_DISK)));
    options.setRecycleLogFileNum(synced ? 1 : 0);
    writes.setSync(synced);
    database = RocksDB.open(options, directory.toString());
    try (RocksIterator records = database.newIterator()) {
      records.seekToLast();
      recordsBefore = records.isValid() ? ByteBuffer.wrap(records.key()).getLong() : 0;
    }
    last = recordsBefore;
    if (synced && Preallocation.bytes() > 0) {
      prepareLog();
    }
  }

  /**
   * Brings the database to its steady state, in which it overwrites a recycled log file. The first
   * log switch makes the prefilled file obsolete, and the second recycles it.
   */
  private void prepareLog() throws RocksDBException {
    batch.putLogData(new byte[FILLER_BYTES]); // it goes to the log alone
    try (WriteOptions unsynced = new WriteOptions()) {
      for (long bytes = 0; bytes < Preallocation.bytes(); bytes += FILLER_BYTES) {
        database.write(unsynced, batch);
      }
    }
    switchLog();
    switchLog();
  }

  private void switchLog() throws RocksDBException {
    database.delete(writes, new byte[Long.BYTES]); // no record's key; an empty memtable would stay
    try (FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
      database.flush(waiting);
    }
  }

  @Override
  public long records() {
    return recordsBefore;
  }

  @Override
  public void write(RecordGroup group) throws RocksDBException {
    batch.clear();
    for (int i = 0; i < group.size(); i++) {
      batch.put(key.clear().putLong(0, ++last), group.record(i));
    }
    database.write(writes, batch);
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException, RocksDBException {
    if (!database.isOwningHandle()) { // the native library would crash the JVM
      throw new IOException("the log is closed");
    }
    try (RocksIterator records = database.newIterator()) {
      for (records.seekToFirst(); records.isValid(); records.next()) {
        visitor.visit(
            ByteBuffer.wrap(records.key()).getLong(),
            ByteBuffer.wrap(records.value()).asReadOnlyBuffer());
      }
      records.status();
    }
  }

  @Override
  public void close() {
    database.close();
    writes.close();
    options.close();
    batch.close();
  }
}
