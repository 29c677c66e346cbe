package org.ackmark.peers.lmdb;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.peers.GroupedLog;
import org.ackmark.peers.JarVersion;
import org.ackmark.peers.WeakerSetting;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.LogProvider;
import org.lmdbjava.Env;

/**
 * LMDB with one transaction for each group of records. No flag is set: {@code MDB_NOSYNC}, {@code
 * MDB_NOMETASYNC} and {@code MDB_MAPASYNC} give up durability, and {@code MDB_WRITEMAP} can defeat
 * it (Javadoc of lmdbjava's {@code EnvFlags}). Records are put with {@code MDB_APPEND}, LMDB's
 * fastest way to add ascending keys. It can't allocate its file beforehand.
 */
public final class LmdbProvider implements LogProvider {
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
  public ForeignLog open(Path directory) {
    return open(directory, /* syncsRoot= */ true);
  }

  private static ForeignLog open(Path directory, boolean syncsRoot) {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    // lmdbjava looks there for its native library.
    thread.setContextClassLoader(LmdbProvider.class.getClassLoader());
    try {
      return new GroupedLog(new TableOfRecords(directory, syncsRoot));
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  /**
   * With {@code MDB_NOMETASYNC}, which may lose the last transaction. Each record has its own, so
   * that this can be checked.
   */
  @Override
  public List<LogProvider> otherSettings() {
    return List.of(
        new WeakerSetting(
            this, "nometasync", directory -> open(directory, /* syncsRoot= */ false)));
  }
}
