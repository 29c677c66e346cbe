package org.ackmark.bench.floor;

import java.io.IOException;
import org.ackmark.bench.machine.probe.Slice;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalCounters;

/** A log and the floor with which it is compared. For one thread. */
interface Sides extends AutoCloseable {

  Wal log();

  /** Returns the counters of the log and all its replicas. */
  WalCounters counters() throws IOException;

  /** Measures the floor for this long. The log must be idle meanwhile. */
  Slice floor(long durationNs) throws IOException, InterruptedException;

  /** Returns the same log without syncs; null if a commit can't be split. */
  default UnsyncedLog unsyncedLog() {
    return null;
  }

  @Override
  void close() throws IOException;

  interface Opener {
    /** Opens the log and its floor in an empty directory. */
    Sides open(PairedLoad load) throws IOException, InterruptedException;
  }
}
