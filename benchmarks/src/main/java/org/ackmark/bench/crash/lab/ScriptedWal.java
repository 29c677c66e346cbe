package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.store.Bytes;
import org.ackmark.wal.store.Entry;
import org.ackmark.wal.store.LogOpener;
import org.ackmark.wal.store.LogStore;
import org.ackmark.wal.store.StoreOptions;

/**
 * Adapts Ackmark's own write-ahead log for crash tests, with or without the key-value store on top.
 */
abstract sealed class ScriptedWal implements ScriptedLog {
  private static final Pattern SNAPSHOT = Pattern.compile("snapshot-\\d{20}");

  final Wal log;
  long lastLsn;
  volatile Throwable failed; // set once, when the log has failed

  private ScriptedWal(Wal log, long lastLsn) {
    this.log = log;
    this.lastLsn = lastLsn;
  }

  /** Opens the store as any user would. Blocks while it recovers. */
  static ScriptedWal store(Disk disk, WalOptions options, StoreOptions how) throws IOException {
    Wal[] log = new Wal[1];
    LogOpener opener = LogOpener.of(options);
    LogStore store =
        LogStore.open(disk, (d, knownDurableLsn) -> log[0] = opener.open(d, knownDurableLsn), how);
    return new InStore(store, log[0]);
  }

  /**
   * Opens the log of a store without the store, so that its tail can be truncated, and blocking
   * callers are not affected by the store's listeners. Never removes records that the store's
   * snapshot needs, so that the store can be opened again afterwards.
   */
  static ScriptedWal alone(Disk disk, WalOptions options) throws IOException {
    long snapshotLsn =
        disk.list().stream()
            .filter(name -> SNAPSHOT.matcher(name).matches())
            .mapToLong(name -> Long.parseLong(name.substring(name.indexOf('-') + 1)))
            .max()
            .orElse(0);
    return new Alone(Wal.open(disk, options.withKnownDurableLsn(snapshotLsn)), snapshotLsn);
  }

  @Override
  public long lastLsn() {
    return lastLsn;
  }

  @Override
  public void requireWorking() throws IOException {
    if (failed != null) {
      throw new IOException("the log has failed", failed);
    }
  }

  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    if (level == null) {
      log.commit(lsn);
    } else {
      log.await(lsn, level);
    }
  }

  @Override
  public long durableLsn() {
    return log.durableLsn();
  }

  @Override
  public void compare(RecordScript script) throws IOException {
    RecordCheck.all(log, script, lastLsn);
  }

  @Override
  public void read(RecordScript script, Runnable reading) throws IOException {
    RecordCheck.beside(log, script, reading);
  }

  private static final class InStore extends ScriptedWal {
    private final LogStore store;

    InStore(LogStore store, Wal log) {
      super(log, store.visibleLsn());
      this.store = store;
    }

    @Override
    public void write(RecordScript script, LongConsumer acknowledged) throws IOException {
      requireWorking();
      long lsn = ++lastLsn;
      store
          .writeAsync(script.batch(lsn))
          .whenComplete((done, failure) -> {
            if (failure != null) {
              failed = failure;
            } else if (acknowledged != null) {
              acknowledged.accept(lsn);
            }
          });
    }

    /** Truncates the log even if the snapshot fails, as a store does at an interval. */
    @Override
    public void snapshot() throws IOException, InterruptedException {
      try {
        store.snapshot();
      } finally {
        store.clean();
      }
    }

    @Override
    public void compare(RecordScript script) throws IOException {
      super.compare(script);
      Map<Bytes, Bytes> held = new HashMap<>();
      for (Entry entry : store.scan(Bytes.EMPTY, Bytes.EMPTY, Integer.MAX_VALUE)) {
        held.put(entry.key(), entry.value());
      }
      if (!held.equals(script.stateAfter(lastLsn))) {
        throw new FaultException(
            ContentFault.WRONG_BYTES,
            "the records up to lsn=%s are correct, but the key-value store's content does not match them"
                .formatted(lastLsn));
      }
    }

    @Override
    public void close() throws IOException {
      store.close();
    }
  }

  private static final class Alone extends ScriptedWal {
    private final long snapshotLsn;
    private final AtomicInteger cuts = new AtomicInteger();

    Alone(Wal log, long snapshotLsn) {
      super(log, log.appendedLsn());
      this.snapshotLsn = snapshotLsn;
    }

    @Override
    public void write(RecordScript script, LongConsumer acknowledged) throws IOException {
      requireWorking();
      long lsn = log.append(script.record(lastLsn + 1));
      if (lsn != lastLsn + 1) {
        throw new IOException(
            "append returned non-consecutive lsn=" + lsn + " after lsn=" + lastLsn);
      }
      lastLsn = lsn;
      if (acknowledged != null) {
        int written = cuts.get();
        log.commit(
            lsn,
            (done, failure) -> {
              if (failure == null) {
                acknowledged.accept(done);
              } else if (cuts.get() == written) { // else the record may have been truncated
                failed = failure;
              }
            });
      }
    }

    /**
     * Writes no snapshot, but truncates the first half of the records that the last snapshot
     * covers.
     */
    @Override
    public void snapshot() throws IOException {
      log.truncateBefore(Math.max(log.firstLsn(), (log.firstLsn() + snapshotLsn + 1) / 2));
    }

    @Override
    public boolean cutAfter(long lsn) throws IOException {
      if (lsn < snapshotLsn || lsn < log.firstLsn() - 1) {
        return false;
      }
      cuts.incrementAndGet();
      log.truncateAfter(lsn);
      lastLsn = lsn;
      return true;
    }

    @Override
    public void close() throws IOException {
      log.close();
    }
  }
}
