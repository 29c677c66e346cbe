package org.ackmark.bench.tune;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.machine.PageCache;
import org.ackmark.bench.measure.Records;
import org.ackmark.bench.measure.StoreKeys;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.results.model.Quantities;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.store.LogStore;

/**
 * Estimates crash recovery time from the speed at which this machine replays a log. Replay starts
 * at the last snapshot, so recovery time depends mainly on how often the application takes
 * snapshots. The only log setting that matters is the segment size, because the log is truncated in
 * whole segments. Immutable.
 *
 * @param withinNs the maximum time that recovery may take
 * @param bytesPerSecond the replay rate of this machine
 * @param recordBytes size of a record in the log
 * @param cold whether the log files were evicted from the page cache before the replay speed was
 *     measured
 */
record Recovery(long withinNs, double bytesPerSecond, int recordBytes, boolean cold) {
  private static final long SAMPLE_BYTES = 64L << 20;
  private static final int MAX_RECORDS = 500_000;
  private static final int BESIDE_RECORD_BYTES = 48;

  /**
   * Writes a log or a store to an empty directory, drops it from the page cache, and replays it.
   * Blocks.
   */
  static Recovery measured(Path folder, long withinNs, int payloadBytes, boolean store)
      throws IOException, InterruptedException {
    int recordBytes = payloadBytes + BESIDE_RECORD_BYTES;
    int records = Math.clamp(SAMPLE_BYTES / recordBytes, 1, MAX_RECORDS);
    WalOptions options = WalOptions.of(Variant.GROUP);
    MeasuredLog log = MeasuredLog.of(LogSpec.of(options), folder, payloadBytes, null, null, null);
    try (OpenedLog opened = OpenedLog.of(log, PosixDisk::new, store)) {
      Records payloads = new Records(payloadBytes, false);
      if (store) {
        StoreKeys.ofLoad(payloadBytes).overwrite(opened, records, payloads, () -> {});
      } else {
        for (int i = 0; i < records; i++) {
          opened.log().append(payloads.next());
        }
        opened.log().commit(records);
      }
    }
    boolean cold = PageCache.evict(log.folder());
    long startNs = System.nanoTime();
    try (OpenedLog opened = OpenedLog.of(log, PosixDisk::new, store)) {
      long last =
          opened.store() instanceof LogStore replayed
              ? replayed.visibleLsn()
              : opened.log().replay(1, (_, _) -> {});
      if (last != records) {
        throw new IOException(
            "replay of the test log ended at lsn=%s, but should have ended at %s"
                .formatted(last, records));
      }
    }
    double seconds = (System.nanoTime() - startNs) / 1e9;
    return new Recovery(withinNs, (double) records * recordBytes / seconds, recordBytes, cold);
  }

  /** Returns why a setting can't recover in time, however often it is truncated; null if it can. */
  String objection(WalOptions options) {
    long ns = Math.round(options.segmentBytes() * 1e9 / bytesPerSecond);
    return ns <= withinNs
        ? null
        : "a single %s segment takes about %s to replay"
            .formatted(Quantities.size(options.segmentBytes()), Quantities.time(ns));
  }

  String note(long ratePerSecond) {
    double bytes = withinNs / 1e9 * bytesPerSecond;
    double seconds = bytes / recordBytes / ratePerSecond;
    return "After a crash this machine replays about %s of log in %s"
            .formatted(Quantities.size((long) bytes), Quantities.exactTime(withinNs))
        + (cold
            ? " (measured with a cold page cache)"
            : ", if the disk is as fast as cached reads (the log could not be evicted from the page"
                + " cache)")
        + ". At %s/s the log grows by that amount in %s, so take a snapshot at least that often."
            .formatted(Quantities.number(ratePerSecond), Quantities.time(seconds * 1e9));
  }
}
