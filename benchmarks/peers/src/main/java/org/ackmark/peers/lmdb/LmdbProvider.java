package org.ackmark.peers.lmdb;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.peers.GroupedLog;
import org.ackmark.peers.JarVersion;
import org.ackmark.peers.OtherSetting;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.lmdbjava.Env;
import org.lmdbjava.EnvFlags;

/**
 * LMDB with one transaction for each group of records. {@code MDB_NOSYNC}, {@code MDB_NOMETASYNC}
 * and {@code MDB_MAPASYNC} are not set, because they give up durability ({@code lmdb.h}). Records
 * are put with {@code MDB_APPEND}, LMDB's fastest way to add ascending keys. It can't allocate its
 * file beforehand.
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
   * With {@code MDB_WRITEMAP}, which is as durable. It is no tuning, because it reached less than
   * half the rate with 1 to 256 writers on ext4. And with {@code MDB_NOMETASYNC}, which may lose
   * the last transaction. Each record has its own there, so that this can be checked.
   */
  @Override
  public List<LogProvider> otherSettings() {
    return List.of(
        OtherSetting.durable(
            this,
            "writemap",
            "MDB_WRITEMAP, " + SETTINGS,
            directory -> openWith(directory, EnvFlags.MDB_WRITEMAP)),
        OtherSetting.weaker(
            this,
            "nometasync",
            "MDB_NOMETASYNC, " + SETTINGS,
            directory -> openWith(directory, EnvFlags.MDB_NOMETASYNC)));
  }
}
