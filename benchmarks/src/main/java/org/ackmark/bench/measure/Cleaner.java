package org.ackmark.bench.measure;

import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.bench.process.HelperThread;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;

/**
 * Truncates the start of a log during a benchmark, so that its segment files are recycled. Each
 * truncation costs a sync, so the log is truncated only once for every two segments written.
 * Thread-safe.
 *
 * <p>If the log variant never syncs by itself, this class syncs it before each truncation, as an
 * application would have to do. When all segments of such a log are full, its writers wait for that
 * sync, just as they would wait if the page cache were full. The writers can't outrun the device,
 * so the measured throughput is sustainable.
 */
final class Cleaner implements AutoCloseable {
  private static final long POLL_INTERVAL_NS = 10_000_000;
  private static final long WAIT_INTERVAL_NS = 1_000_000;
  private static final int SEGMENTS_PER_MARK = 2;

  /** More shards fill their segments more slowly, and their polls would add up. */
  private static final int SHARDS_PER_POLL = 16;

  /** Those that are partly filled at both ends of the log, the prepared one, and one in reserve. */
  private static final int RESERVED_SEGMENTS = 4;

  /** A third-party log counts no rolls, so it is taken to have segments of this size. */
  private static final long ASSUMED_SEGMENT_BYTES = 32 << 20;

  private final CleanedLog log;
  private final WriteBack writeBack;
  private final WriterGroup group;
  private final boolean syncs;
  private final boolean followsOwnSyncs;
  private final boolean countsRolls;
  private final long roomBytes; // 0 if writers never wait
  private final int recordBytes;
  private final long pollNs;
  private final HelperThread thread;
  private volatile long maxLsn = Long.MAX_VALUE;
  private volatile boolean writerWaits;
  private volatile long syncedAtNs = System.nanoTime();
  private volatile long syncedLsn;

  Cleaner(CleanedLog log, WriteBack writeBack, LogSpec spec, int recordBytes, WriterGroup group) {
    this.countsRolls = spec.options().isPresent();
    this.pollNs = POLL_INTERVAL_NS * Math.ceilDiv(spec.shards(), SHARDS_PER_POLL);
    this.log = log;
    this.writeBack = writeBack;
    this.group = group;
    this.recordBytes = recordBytes;
    this.syncs = spec.syncsOnlyOnRequest();
    this.followsOwnSyncs = spec.defersSyncs();
    // The listeners of a replicated log may run on a thread that its sync needs.
    this.roomBytes =
        syncs && spec.replication().isEmpty() ? roomBytes(spec.options().orElseThrow()) : 0;
    this.thread = new HelperThread("ackmark-cleaner", this::work).start();
  }

  private static long roomBytes(WalOptions options) {
    return Math.max(2 * SEGMENTS_PER_MARK, options.spareSegments() - RESERVED_SEGMENTS)
        * options.segmentBytes();
  }

  /** Blocks while the last record is too far ahead of the low-water mark. */
  void admit() throws IOException {
    admit(log.lastLsn());
  }

  /** Blocks while the record is too far ahead of the low-water mark. */
  void admit(long lsn) throws IOException {
    while (lsn > maxLsn && !thread.stopped()) {
      writerWaits = true;
      group.throwIfFailed();
      LockSupport.parkNanos(WAIT_INTERVAL_NS);
    }
  }

  /**
   * Blocks until the records of a log that never syncs are on the device, and returns when they
   * were, by {@link System#nanoTime}; empty for other logs. The writers must be idle.
   */
  OptionalLong awaitSynced() throws IOException, InterruptedException {
    while (syncs && syncedLsn < log.lastLsn()) {
      group.throwIfFailed();
      thread.wake();
      TimeUnit.NANOSECONDS.sleep(WAIT_INTERVAL_NS);
    }
    return syncs ? OptionalLong.of(syncedAtNs) : OptionalLong.empty();
  }

  private void work(HelperThread self) {
    long markedRolls = 0;
    long markedDurableLsn = 0;
    try {
      while (!self.stopped()) {
        WalCounters counted = log.counters();
        moveLimit(counted);
        long rolls =
            countsRolls ? counted.rolls() : counted.appends() * recordBytes / ASSUMED_SEGMENT_BYTES;
        boolean due = rolls - markedRolls >= SEGMENTS_PER_MARK || writerWaits;
        if (syncs && (due || !group.isOpen())) {
          sync();
        }
        // Truncations in quick succession would sync far more often than the log's interval says.
        boolean early = followsOwnSyncs && log.discardableLsn() <= markedDurableLsn;
        if (due && !early && log.truncate()) {
          markedDurableLsn = log.discardableLsn();
          markedRolls = rolls;
          moveLimit(counted);
          writerWaits = false;
        } else {
          LockSupport.parkNanos(pollNs);
        }
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      group.fail(e);
    }
  }

  private void sync() throws IOException, InterruptedException {
    long lsn = log.lastLsn();
    if (lsn > syncedLsn) {
      syncedAtNs = writeBack.await();
      syncedLsn = lsn;
    }
  }

  private void moveLimit(WalCounters counted) {
    if (roomBytes > 0) {
      long bytesEach =
          Math.max(recordBytes, counted.writtenBytes() / Math.max(1, counted.appends()));
      maxLsn = log.firstLsn() + roomBytes / bytesEach + 1;
    }
  }

  @Override
  public void close() {
    thread.stop();
  }
}
