package org.ackmark.peers.chronicle;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.openhft.chronicle.bytes.SyncMode;
import net.openhft.chronicle.queue.ChronicleQueue;
import org.ackmark.peers.AlternativeConfiguration;
import org.ackmark.peers.JarVersion;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.spi.ForeignLog;
import org.ackmark.wal.spi.GroupedLog;
import org.ackmark.wal.spi.LogProvider;

/**
 * Provides Chronicle Queue as a log to benchmark, with {@code SyncMode.SYNC} and one {@code sync()}
 * per group commit. This is how Chronicle Queue makes records durable on a single machine. Its FAQ
 * ("Does Chronicle Queue support a synchronous mode?") recommends replication instead.
 *
 * <p>When a sync fails, Chronicle Queue only logs the error ({@code
 * MappedBytesStore.performMsync}), so the unsynced records are still acknowledged. Only the
 * commercial edition can preallocate its files.
 */
public final class ChronicleProvider implements LogProvider {
  static {
    // Its thread needs a library that the loader of Chronicle's core, in this program, can't see.
    System.setProperty("chronicle.disk.monitor.disable", "true");
  }

  @Override
  public String name() {
    return "chronicle-queue";
  }

  @Override
  public Optional<String> version() {
    return JarVersion.of(ChronicleQueue.class);
  }

  @Override
  public Guarantee guarantee() {
    return Guarantee.POWER_LOSS;
  }

  @Override
  public Optional<String> settings() {
    return Optional.of("syncMode=SYNC, sync() after each group");
  }

  @Override
  public Optional<String> adapterWork() {
    return Optional.of(GroupedLog.WORK + "; syncs the file where a group leaves a mapped block");
  }

  @Override
  public ForeignLog open(Path directory) {
    return new GroupedLog(new QueueOfRecords(directory, SyncMode.SYNC));
  }

  /** With {@code SyncMode.ASYNC} and no {@code sync()}, as by default. */
  @Override
  public List<LogProvider> otherSettings() {
    return List.of(
        AlternativeConfiguration.weaker(
            this,
            "unsynced",
            "",
            directory -> new GroupedLog(new QueueOfRecords(directory, SyncMode.ASYNC))));
  }
}
