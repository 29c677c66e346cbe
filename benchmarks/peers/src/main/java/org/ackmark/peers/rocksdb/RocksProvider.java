package org.ackmark.peers.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.peers.GroupedLog;
import org.ackmark.peers.JarVersion;
import org.ackmark.peers.WeakerSetting;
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
 * <p>The memtable takes all that a run writes, so that no tables are written meanwhile. RocksDB
 * reserves the space of its log by itself.
 */
public final class RocksProvider implements LogProvider {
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
        new WeakerSetting(this, "unsynced", directory -> open(directory, /* synced= */ false)));
  }
}
