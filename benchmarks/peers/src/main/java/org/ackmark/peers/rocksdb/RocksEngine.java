package org.ackmark.peers.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.peers.DescribedStore;
import org.ackmark.peers.GroupedStore;
import org.ackmark.peers.Preallocation;
import org.ackmark.wal.spi.StoreProvider;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.CompressionType;
import org.rocksdb.DataBlockIndexType;
import org.rocksdb.FlushOptions;
import org.rocksdb.LRUCache;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * RocksDB as a key-value store. Its cache holds a million entries of the benchmark, and it does not
 * compress the random values. A sync writes no metadata, because log files are recycled.
 */
final class RocksEngine implements GroupedStore.Engine {
  static final StoreProvider PROVIDER =
      new DescribedStore(
          "sync=true, recycle_log_file_num=4, no compression, a block cache of 1 GiB, Bloom"
              + " filters, hash index in blocks",
          "Keeps its data in sorted files, which it compacts in the background, and may be far"
              + " larger than memory.",
          RocksEngine::open);

  private static final long CACHE_BYTES = 1L << 30;
  private static final int BLOOM_BITS = 10;
  private static final int RECYCLED_LOGS = 4;
  private static final int FILLER_BYTES = 1 << 20;

  private final LRUCache cache = new LRUCache(CACHE_BYTES);
  private final BloomFilter filter = new BloomFilter(BLOOM_BITS);
  private final Options options =
      new Options()
          .setCreateIfMissing(true)
          .setRecycleLogFileNum(RECYCLED_LOGS)
          .setCompressionType(CompressionType.NO_COMPRESSION)
          .setTableFormatConfig(
              new BlockBasedTableConfig()
                  .setBlockCache(cache)
                  .setFilterPolicy(filter)
                  .setDataBlockIndexType(DataBlockIndexType.kDataBlockBinaryAndHash));
  private final WriteOptions synced = new WriteOptions().setSync(true);
  private final WriteBatch batch = new WriteBatch();
  private final RocksDB database;

  private RocksEngine(Path directory) throws RocksDBException {
    boolean created = !Files.exists(directory.resolve("CURRENT"));
    database = RocksDB.open(options, directory.toString());
    if (created && Preallocation.bytes() > 0) {
      prepareLogs();
    }
  }

  private static RocksEngine open(Path directory) throws IOException {
    RocksDB.loadLibrary();
    try {
      return new RocksEngine(directory);
    } catch (RocksDBException e) {
      throw new IOException("RocksDB can't open " + directory + ": " + e.getMessage(), e);
    }
  }

  /** Fills the two log files that the database alternates between in its steady state. */
  private void prepareLogs() throws RocksDBException {
    try (WriteBatch filler = new WriteBatch();
        FlushOptions waiting = new FlushOptions().setWaitForFlush(true)) {
      filler.putLogData(new byte[FILLER_BYTES]);
      for (int log = 0; log < 2; log++) {
        for (long bytes = 0; bytes < options.writeBufferSize(); bytes += FILLER_BYTES) {
          database.write(synced, filler);
        }
        database.delete(synced, new byte[0]); // no entry's key; an empty memtable would stay
        database.flush(waiting);
      }
    }
  }

  @Override
  public void put(ByteBuffer key, ByteBuffer value) throws RocksDBException {
    batch.put(key, value);
  }

  @Override
  public void commit() throws RocksDBException {
    database.write(synced, batch);
    batch.clear();
  }

  @Override
  public Bytes get(byte[] key) throws IOException {
    try {
      byte[] value = database.get(key);
      return value == null ? null : Bytes.of(value);
    } catch (RocksDBException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public List<Entry> scan(byte[] from, int limit) throws IOException {
    List<Entry> found = new ArrayList<>();
    try (RocksIterator entries = database.newIterator()) {
      for (entries.seek(from); found.size() < limit && entries.isValid(); entries.next()) {
        found.add(new Entry(Bytes.of(entries.key()), Bytes.of(entries.value()), 0));
      }
      entries.status();
      return found;
    } catch (RocksDBException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** The three parts that the wiki page "Memory usage in RocksDB" names. */
  @Override
  public long nativeBytes() throws IOException {
    try {
      return cache.getUsage()
          + database.getLongProperty("rocksdb.size-all-mem-tables")
          + database.getLongProperty("rocksdb.estimate-table-readers-mem");
    } catch (RocksDBException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    try (cache;
        filter;
        options;
        synced;
        batch) {
      database.close();
    }
  }
}
