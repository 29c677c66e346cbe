package org.ackmark.peers.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.peers.GroupedLog;
import org.ackmark.peers.JarVersion;
import org.ackmark.peers.OtherSetting;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * The write-ahead log of RocksDB, with {@code WriteOptions.sync}. Records that wait at the same
 * time share a {@code WriteBatch}, and so a sync, as RocksDB's wiki advises ("Basic Operations",
 * section "Synchronous Writes"). Its own group commit does the same for threads that block.
 *
 * <p>The memtable takes all that a run writes, so that no tables are written meanwhile. The log is
 * a recycled file, so that a sync has no metadata to write (the wiki's "WAL Performance").
 * Statistics are off: they cost 5 to 10 % (its "Statistics"), so the device counts the syncs.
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
  public ForeignLog open(Path directory) throws IOException {
    return open(directory, /* synced= */ true);
  }

  private static ForeignLog open(Path directory, boolean synced) throws IOException {
    try {
      return new GroupedLog(new RocksStore(directory, synced));
    } catch (RocksDBException e) {
      throw new IOException("RocksDB can't open " + directory + ": " + e.getMessage(), e);
    }
  }

  /** Without {@code WriteOptions.sync}, as by default. */
  @Override
  public List<LogProvider> otherSettings() {
    return List.of(
        OtherSetting.weaker(
            this, "unsynced", MEMTABLE, directory -> open(directory, /* synced= */ false)));
  }
}
