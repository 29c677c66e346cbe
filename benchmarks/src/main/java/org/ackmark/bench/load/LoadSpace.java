package org.ackmark.bench.load;

import java.util.stream.LongStream;
import org.ackmark.bench.engine.Window;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;

/** Computes how many bytes the log of an open loop writes and keeps. Immutable. */
record LoadSpace(LoadPlan plan, Point row) {
  /** Size of the segments for a log whose rates are not known yet. */
  static final long UNKNOWN_BYTES = 1L << 30;

  /** A third-party log may need as much memory as the bytes that it prepares for. */
  private static final long MAX_PREPARED_BYTES = 1L << 30;

  /** Header of a record in the log, and padding. */
  private static final int BESIDE_RECORD_BYTES = 48;

  private static final int PAGE_BYTES = 4096;

  /** Room for the commits that the JIT compiler needs, if they can't be made in memory. */
  private static final long SMALL_GROUPS_BYTES = 256L << 20;

  boolean grows() {
    return !plan.cleansAll()
        && row.log()
            .options()
            .filter(it -> it.preallocation() != Preallocation.RECYCLED)
            .isPresent();
  }

  /** A single log that is cleaned pays through its cleaner. */
  boolean paysWriteBack() {
    LogSpec log = row.log();
    return log.defersSyncs()
        || (log.syncsOnlyOnRequest() && (log.replication().isPresent() || grows()));
  }

  /** Returns the room for a window at this rate; 0 stands for the log's capacity. */
  Window.Room room(long ratePerSecond, long windowNs) {
    long expectedBytes = ratePerSecond == 0 ? UNKNOWN_BYTES : maxBytes(ratePerSecond, windowNs);
    return new Window.Room(
        storedBytes(expectedBytes),
        Math.min(expectedBytes, MAX_PREPARED_BYTES),
        plan.warmUp().automatic()
            ? row.log().replicas() * warmUpBytes(ratePerSecond)
            : Long.MAX_VALUE,
        Long.MAX_VALUE,
        /* ownSpares= */ false);
  }

  LogFiles.Need need() {
    LogFiles files = new LogFiles(row.log());
    long expectedBytes = bytesAtRates().max().orElse(UNKNOWN_BYTES);
    return new LogFiles.Need(files.folderName(), files.neededBytes(storedBytes(expectedBytes)));
  }

  /** Returns the most that one replica's device writes for a window at each of the given rates. */
  long maxDeviceBytes() {
    long recordBytes = row.recordBytes() + BESIDE_RECORD_BYTES;
    // Each record may get a sync of its own, which writes its last page again.
    long pageBytes = row.log().level() == Level.SYNCED ? PAGE_BYTES : 0;
    long loggedBytes = bytesAtRates().sum();
    return loggedBytes + loggedBytes / recordBytes * pageBytes;
  }

  private LongStream bytesAtRates() {
    return plan.ratesPerSecond().stream().mapToLong(rate -> maxBytes(rate, plan.windowNs(rate)));
  }

  private long storedBytes(long expectedBytes) {
    return grows() ? expectedBytes : new LogFiles(row.log()).cleanedBytes(expectedBytes);
  }

  private long maxBytes(long ratePerSecond, long windowNs) {
    return warmUpBytes(ratePerSecond) + logBytes(ratePerSecond, windowNs);
  }

  private long warmUpBytes(long ratePerSecond) {
    LogSpec log = row.log();
    long atRate = logBytes(ratePerSecond, plan.warmUp().expectedNs(log, true));
    if (!plan.warmUp().automatic()) {
      return atRate;
    }
    // Replicas make all their commits on the disk, which takes no space if they are cleaned.
    long extra = log.replication().isPresent() && log.syncs() && !grows() ? 2 * atRate : 0;
    return atRate + extra + SMALL_GROUPS_BYTES;
  }

  private long logBytes(long ratePerSecond, long ns) {
    return (long) (ratePerSecond * (ns / 1e9) * (row.recordBytes() + BESIDE_RECORD_BYTES));
  }
}
