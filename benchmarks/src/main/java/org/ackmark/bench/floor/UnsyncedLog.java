package org.ackmark.bench.floor;

import java.io.IOException;
import org.ackmark.bench.replicas.Replicas;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;

/**
 * The replicated log without syncs, on the same replicas in the same processes. Its copies use a
 * variant that never syncs, and W of them acknowledge what they have written. For one thread.
 *
 * @param replicas the same replicas, with separate folders
 */
record UnsyncedLog(Replicas replicas, Wal log) implements AutoCloseable {

  /** Opens the log on existing replicas. Close it before them. */
  static UnsyncedLog beside(Replicas replicas) throws IOException, InterruptedException {
    WalOptions options = SingleLog.options(Variant.BUFFERED);
    Replicas again = replicas.again(options, Level.WRITTEN);
    try {
      return new UnsyncedLog(again, again.log());
    } catch (IOException | InterruptedException | RuntimeException e) {
      try (again) {
        throw e;
      }
    }
  }

  record Slice(ClosedLoop.Work work, double syncsPerCommit) {}

  /** Runs a slice. All its data is synced when it returns. */
  Slice slice(PairedLoad load, long sliceNs) throws IOException, InterruptedException {
    WalCounters before = replicas.counters();
    ClosedLoop.Work work = new ClosedLoop(log, load, 1).slice(sliceNs);
    long syncs = replicas.counters().since(before).syncs();
    log.await(log.appendedLsn(), Level.SYNCED); // else a slice of the other log would wait for it
    log.truncateBefore(log.durableLsn()); // recycles segments
    return new Slice(work, (double) syncs / work.commits());
  }

  @Override
  public void close() throws IOException {
    try (replicas;
        log) {
      // closes both, even if one fails
    }
  }
}
