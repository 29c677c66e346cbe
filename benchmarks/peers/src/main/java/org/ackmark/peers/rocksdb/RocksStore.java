package org.ackmark.peers.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.peers.GroupedLog;
import org.ackmark.wal.RecordVisitor;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Statistics;
import org.rocksdb.TickerType;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/** A database whose keys count its records from 1. */
final class RocksStore implements GroupedLog.Store {
  private static final long MEMTABLE_BYTES = 1L << 30;

  /**
   * RocksDB reserves a memtable's size for each log file, which would fill the crash lab's disks.
   */
  private static final int MEMTABLES_ON_A_DISK = 16;

  private final Statistics statistics = new Statistics();
  private final Options options = new Options().setCreateIfMissing(true).setStatistics(statistics);
  private final WriteOptions writes = new WriteOptions();
  private final RocksDB database;
  private final long recordsBefore;
  private long last;

  RocksStore(Path directory, boolean synced) throws RocksDBException {
    long diskBytes = directory.toFile().getTotalSpace();
    options.setWriteBufferSize(Math.min(MEMTABLE_BYTES, diskBytes / MEMTABLES_ON_A_DISK));
    writes.setSync(synced);
    database = RocksDB.open(options, directory.toString());
    try (RocksIterator records = database.newIterator()) {
      records.seekToLast();
      recordsBefore = records.isValid() ? ByteBuffer.wrap(records.key()).getLong() : 0;
    }
    last = recordsBefore;
  }

  @Override
  public long records() {
    return recordsBefore;
  }

  @Override
  public void write(List<byte[]> records) throws RocksDBException {
    try (WriteBatch batch = new WriteBatch()) {
      for (byte[] record : records) {
        batch.put(ByteBuffer.allocate(Long.BYTES).putLong(++last).array(), record);
      }
      database.write(writes, batch);
    }
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException, RocksDBException {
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
  public long syncs() {
    return statistics.getTickerCount(TickerType.WAL_FILE_SYNCED);
  }

  @Override
  public void close() {
    database.close();
    writes.close();
    options.close();
    statistics.close();
  }
}
