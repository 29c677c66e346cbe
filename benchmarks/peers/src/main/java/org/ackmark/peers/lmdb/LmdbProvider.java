package org.ackmark.peers.lmdb;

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
import org.lmdbjava.Env;
import org.lmdbjava.EnvFlags;

/**
 * Provides LMDB as a log to benchmark, with one transaction per group commit. {@code MDB_NOSYNC},
 * {@code MDB_NOMETASYNC} and {@code MDB_MAPASYNC} are not set, because they give up durability
 * ({@code lmdb.h}). Records are put with {@code MDB_APPEND}, LMDB's fastest way to add ascending
 * keys. LMDB can't preallocate its file.
 */
public final class LmdbProvider implements LogProvider {
  private static final String SETTINGS = "MDB_APPEND, MDB_NOLOCK";

  @Override
  public String name() {
    return "lmdb";
  }

  @Override
  public Optional<String> version() {
    return JarVersion.of(Env.class).map(binding -> "lmdbjava " + binding);
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.POWER_LOSS;
  }

  @Override
  public Optional<String> settings() {
    return Optional.of(SETTINGS);
  }

  @Override
  public Optional<String> adapterWork() {
    return Optional.of(GroupedLog.WORK + " in a transaction");
  }

  @Override
  public Optional<StoreProvider> store() {
    return Optional.of(LmdbEngine.PROVIDER);
  }

  @Override
  public ForeignLog open(Path directory) {
    return openWith(directory);
  }

  private static ForeignLog openWith(Path directory, EnvFlags... flags) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    // lmdbjava looks there for its native library.
    thread.setContextClassLoader(LmdbProvider.class.getClassLoader());
    try {
      return new GroupedLog(new TableOfRecords(directory, flags));
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /**
   * Returns two more configurations. {@code MDB_WRITEMAP} is equally durable, but is not listed in
   * {@link #tunings} because it reached less than half the throughput with 1 to 256 writers on
   * ext4. {@code MDB_NOMETASYNC} may lose the last transaction; it uses one transaction per record
   * so that this bound can be checked.
   */
  @Override
  public List<LogProvider> otherSettings() {
    return List.of(
        AlternativeConfiguration.durable(
            this,
            "writemap",
            "MDB_WRITEMAP, " + SETTINGS,
            directory -> openWith(directory, EnvFlags.MDB_WRITEMAP)),
        AlternativeConfiguration.weaker(
            this,
            "nometasync",
            "MDB_NOMETASYNC, " + SETTINGS,
            directory -> openWith(directory, EnvFlags.MDB_NOMETASYNC)));
  }
}
