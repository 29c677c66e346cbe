package org.ackmark.peers.h2;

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
import org.h2.mvstore.MVStore;

/**
 * Provides H2's MVStore as a log to benchmark. MVStore writes a chunk for each {@code commit()}.
 * Only {@code sync()} makes the chunk durable, with {@code FileChannel.force(true)} (Javadoc of
 * {@code MVStore.sync}). The adapter calls {@code commit()} and {@code sync()} for each group of
 * records, and the store's own timed commits are off ({@code autoCommitDisabled}). MVStore can't
 * preallocate its file.
 *
 * <p>MVStore's retention time, which delays the overwriting of old chunks, is left at its default.
 * A retention time of 0 makes a single writer faster, but the first crash test with that setting
 * lost acknowledged records.
 */
public final class H2Provider implements LogProvider {
  private static final String SETTINGS =
      "autoCommitDisabled, autoCommitBufferSize=0, keysPerPage=8, singleWriter, file system retry";

  @Override
  public String name() {
    return "h2";
  }

  @Override
  public Optional<String> version() {
    return JarVersion.of(MVStore.class).map(release -> "MVStore " + release);
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.POWER_LOSS;
  }

  @Override
  public Optional<String> settings() {
    return Optional.of(SETTINGS + ", sync() after commit()");
  }

  @Override
  public Optional<String> adapterWork() {
    return Optional.of(GroupedLog.WORK);
  }

  @Override
  public Optional<StoreProvider> store() {
    return Optional.of(MvStoreEngine.PROVIDER);
  }

  @Override
  public ForeignLog open(Path directory) {
    return new GroupedLog(new MapOfRecords(directory, /* synced= */ true));
  }

  /** With {@code commit()} alone. */
  @Override
  public List<LogProvider> otherSettings() {
    return List.of(
        AlternativeConfiguration.weaker(
            this,
            "unsynced",
            SETTINGS,
            directory -> new GroupedLog(new MapOfRecords(directory, /* synced= */ false))));
  }
}
