package org.ackmark.bench.subject;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.function.Supplier;
import org.ackmark.bench.replicas.Disks;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.bench.replicas.node.TimedDisk;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.spi.ForeignStore;
import org.ackmark.wal.spi.LogProvider;
import org.ackmark.wal.spi.StoreProvider;
import org.ackmark.wal.store.KeyValue;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * An open log or key-value store under test, with its replicas if it is replicated. Not
 * thread-safe.
 *
 * @param log the log; null if a key-value store is being tested
 * @param store the key-value store; null if a log is being tested
 * @param replicas the replicas; null if there is no replication
 * @param counters returns the counters summed over all replicas, and blocks until the replicas have
 *     answered
 * @param diskTimes returns how long the log in this process has waited for its disk; 0 for a log
 *     that is not timed
 */
public record OpenedLog(
    Wal log,
    KeyValue store,
    Replicas replicas,
    Supplier<WalCounters> counters,
    Supplier<TimedDisk.Times> diskTimes)
    implements AutoCloseable {

  /** Creates a log or store whose disk is not timed. */
  public OpenedLog(Wal log, KeyValue store, Replicas replicas, Supplier<WalCounters> counters) {
    this(log, store, replicas, counters, () -> TimedDisk.Times.NONE);
  }

  /** Opens a bare log, or a store that takes snapshots only on request. */
  public static OpenedLog of(MeasuredLog measured, Disks disks, boolean store)
      throws IOException, InterruptedException {
    return store ? store(measured, disks, StoreOptions.MANUAL) : log(measured, disks);
  }

  /** Opens a log. Starts its replicas where they belong; closing the result ends them. */
  public static OpenedLog log(MeasuredLog measured, Disks disks)
      throws IOException, InterruptedException {
    TimedDisks timed = new TimedDisks(disks, measured.ownFolder());
    if (measured.replication() != null) {
      return on(replicas(measured, timed), Optional.empty()).timedBy(timed);
    }
    Wal log = measured.spec().open(measured.folder(), timed);
    return new OpenedLog(log, null, null, log::counters, timed::times);
  }

  /** Opens a store like {@link #log}. The options apply to Ackmark's store on a log. */
  public static OpenedLog store(MeasuredLog measured, Disks disks, StoreOptions options)
      throws IOException, InterruptedException {
    TimedDisks timed = new TimedDisks(disks, measured.ownFolder());
    if (measured.replication() != null) {
      return on(replicas(measured, timed), Optional.of(options)).timedBy(timed);
    }
    Optional<StoreProvider> foreign = measured.spec().provider().flatMap(LogProvider::store);
    if (foreign.isPresent()) {
      ForeignStore store = foreign.get().open(Files.createDirectories(measured.folder()));
      return new OpenedLog(null, store, null, () -> new WalCounters(store.puts(), 0, 0, 0, 0));
    }
    if (measured.foreignLog() != null) {
      throw new IOException("log=" + measured.foreignLog() + " has no store in this build");
    }
    LogStore store =
        LogStore.open(timed.in(measured.folder()), LogOpener.of(measured.options()), options);
    return new OpenedLog(null, store, null, store::counters, timed::times);
  }

  /** Opens Ackmark's store on any log. A third-party log must be new. */
  public static OpenedLog coreStore(MeasuredLog measured, Disks disks, StoreOptions options)
      throws IOException, InterruptedException {
    if (measured.foreignLog() == null) {
      return store(measured, disks, options);
    }
    LogOpener log =
        (_, _) -> new NumberedLog(measured.spec(), measured.folder().resolve("records"));
    LogStore store = LogStore.open(disks.in(measured.folder().resolve("snapshots")), log, options);
    return new OpenedLog(null, store, null, store::counters);
  }

  private OpenedLog timedBy(TimedDisks disks) {
    return new OpenedLog(log, store, replicas, counters, disks::times);
  }

  private static Replicas replicas(MeasuredLog measured, Disks disks)
      throws IOException, InterruptedException {
    return new Replicas(
        measured.replication(), measured.options(), measured.folder(), disks, measured.hosts());
  }

  /** Opens a log or a store on replicas, which are closed with it, or if this fails. */
  public static OpenedLog on(Replicas replicas, Optional<StoreOptions> store)
      throws IOException, InterruptedException {
    try {
      return new OpenedLog(
          store.isPresent() ? null : replicas.log(),
          store.isPresent() ? replicas.store(store.get()) : null,
          replicas,
          replicas::counters);
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (replicas) {
        throw e;
      }
    }
  }

  @Override
  public void close() throws IOException {
    try (replicas;
        log;
        store) {
      // closes all, even if one fails
    }
  }
}
