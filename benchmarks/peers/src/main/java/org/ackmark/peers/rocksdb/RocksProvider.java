package org.ackmark.peers.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.peers.AlternativeConfiguration;
import org.ackmark.peers.JarVersion;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.GroupedLog;
import org.ackmark.wal.spi.LogProvider;
import org.ackmark.wal.spi.StoreProvider;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Provides the RocksDB write-ahead log, with {@code WriteOptions.sync}, as a log to benchmark.
 * Concurrent records share one {@code WriteBatch} and therefore one sync, as the RocksDB wiki
 * advises ("Basic Operations", section "Synchronous Writes"). RocksDB's built-in group commit
 * combines the writes of blocking threads in the same way.
 *
 * <p>The memtable is large enough for a whole benchmark run, so no SST files are written during the
 * run. The log file is recycled, so a sync writes no metadata (wiki page "WAL Performance").
 * RocksDB's statistics are disabled because they add 5 to 10 % of overhead (wiki page
 * "Statistics"). The benchmark takes its sync count from the storage device instead.
 */
public final class RocksProvider implements LogProvider {
  private static final String MEMTABLE = "write_buffer_size for the whole run";

  @Override
  public String name() {
    return "rocksdb";
  }

  @Override
  public Optional<String> version() {
    return JarVersion.of(RocksDB.class);
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.POWER_LOSS;
  }

  @Override
  public Optional<String> settings() {
    return Optional.of("sync=true, recycle_log_file_num=1, " + MEMTABLE);
  }

  @Override
  public Optional<String> adapterWork() {
    return Optional.of(
        GroupedLog.WORK + " in a WriteBatch; in benchmarks fills a log to be recycled");
  }

  @Override
  public Optional<StoreProvider> store() {
    return Optional.of(RocksEngine.PROVIDER);
  }

  @Override
  public ForeignLog open(Path directory) throws IOException {
    return open(directory, RocksStore.MEMTABLE_BYTES);
  }

  /** RocksDB begins a new log file with each memtable. */
  @Override
  public ForeignLog open(Path directory, long segmentBytes) throws IOException {
    return open(directory, /* synced= */ true, segmentBytes);
  }

  private static ForeignLog open(Path directory, boolean synced, long memtableBytes)
      throws IOException {
    try {
      return new GroupedLog(new RocksStore(directory, synced, memtableBytes));
    } catch (RocksDBException e) {
      throw new IOException("RocksDB can't open " + directory + ": " + e.getMessage(), e);
    }
  }

  /** Without {@code WriteOptions.sync}, as by default. */
  @Override
  public List<LogProvider> otherSettings() {
    return List.of(
        AlternativeConfiguration.weaker(
            this,
            "unsynced",
            MEMTABLE,
            directory -> open(directory, /* synced= */ false, RocksStore.MEMTABLE_BYTES)));
  }
}
