package org.ackmark.bench.run;

import java.util.stream.Stream;
import org.ackmark.bench.engine.PlannedObservation;
import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Parameter;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.Floors;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.spi.LogProvider;

/**
 * Computes the peak disk space that a log needs during one measurement. For a log that is truncated
 * as it runs, the space is independent of throughput and duration.
 */
record LogSpace(Point point, Limits limits) {
  /** Log bytes of a record beside its value: key, headers of record and entry, padding. */
  private static final long BYTES_BESIDE_VALUE = 128;

  private static final long BACKGROUND_BYTES = 256L << 20;
  private static final int GROWING_WARM_UP_SHARE = 4;
  private static final int COLD_REPLICAS_FACTOR = 10;

  /**
   * A bounded store logs this much between snapshots, counting at least so many bytes beside each
   * value.
   */
  static final long SNAPSHOT_EVERY_BYTES = 64L << 20;

  private static final long MIN_BYTES_BESIDE_VALUE = 10;

  /** Every stock of segments has so many beyond its bytes. */
  private static final long STOCK_SEGMENTS = 4;

  private static final long BLOCK_BYTES = 4096;
  private static final long PAGE_BYTES = 4096;

  /** The device may become this much faster than its last probe. */
  private static final double SYNC_RATE_MARGIN = 1.5;

  /**
   * A store's log is cleaned only by snapshots. A log that reuses no segment would delete them, and
   * the device's discards would be charged to its commits.
   */
  static boolean isCleaned(Point point) {
    return (point.log().recycles()
            || point.log().provider().filter(LogProvider::removesRecords).isPresent())
        && (point.benchmark() == Benchmark.COMMIT || point.benchmark() == Benchmark.APPEND);
  }

  /** Returns the disk space that an observation needs for its log, and for other files. */
  static Stream<LogFiles.Need> needs(PlannedObservation subject, Limits limits) {
    Point point = subject.point();
    long logBytes = new LogSpace(point, limits).maxBytes();
    long background = point.value(Parameter.BACKGROUND_WRITER) > 0 ? BACKGROUND_BYTES : 0;
    long snapshots =
        2
            * (limits.sustains(point) ? 1 : point.value(Parameter.SNAPSHOTS))
            * point.log().replicas()
            * storedBytes(point); // the old and the new
    return Stream.of(
        new LogFiles.Need(subject.folderName(), subject.files().neededBytes(logBytes)),
        new LogFiles.Need(
            "beside", background + snapshots + (point.benchmark().needsFiles() ? logBytes : 0)));
  }

  /**
   * Returns the most that the warm-up may write, unless the profile says so itself. A single log
   * that grows makes most of its commits in memory, and gets less. Replicas in fresh JVMs make
   * millions on the disk, and get more if that takes no space.
   */
  long warmUpBytes(boolean freshJvm) {
    if (limits.hasOwnWarmUpBytes() || !limits.warmUp().automatic()) {
      return limits.warmUpBytes();
    }
    if (point.log().replication().isEmpty()) {
      return limits.bytes() / (isCleaned(point) ? 1 : GROWING_WARM_UP_SHARE);
    }
    return limits.bytes()
        * (freshJvm && isCleaned(point) && point.log().syncs() ? COLD_REPLICAS_FACTOR : 1);
  }

  /** A third-party store may write a page for each put that precedes its reopening. */
  static long overwrittenPageBytes(Point point) {
    return point.log().provider().isPresent() ? point.value(Parameter.KEYS) / 2 * PAGE_BYTES : 0;
  }

  static long storedBytes(Point point) {
    return point.value(Parameter.KEYS) * (point.recordBytes() + BYTES_BESIDE_VALUE);
  }

  /**
   * Returns how many records may await a snapshot: at least those for two; 0 unless the point is
   * sustained.
   */
  long roomRecords() {

    return limits.sustains(point)
        ? Math.max(
                2 * recordsPerSnapshot(), roomBytes() / (point.recordBytes() + BYTES_BESIDE_VALUE))
            + point.writers()
        : 0;
  }

  long recordsPerSnapshot() {
    return Math.max(SNAPSHOT_EVERY_BYTES, storedBytes(point))
        / (point.recordBytes() + MIN_BYTES_BESIDE_VALUE);
  }

  /**
   * Returns the records in which a large store begins and ends a snapshot; 0 if a window needs
   * none.
   */
  long minRecords() {
    return limits.sustains(point)
            && TrialRules.needsSnapshot(
                point.writers(), point.value(Parameter.KEYS) * point.recordBytes())
        ? recordsPerSnapshot() + point.value(Parameter.KEYS)
        : 0;
  }

  /** More would only postpone the wait for a disk that is too slow. */
  private long roomBytes() {
    return Math.min(limits.bytes(), STOCK_SEGMENTS * SNAPSHOT_EVERY_BYTES);
  }

  /** A single log that is cleaned pays through its cleaner. */
  boolean paysWriteBack() {
    LogSpec log = point.log();
    return limits.sustains(point)
        || (log.defersSyncs() && point.benchmark().writesLog())
        || (log.syncsOnlyOnRequest()
            && log.fileMethod().isPresent()
            && point.benchmark().writesLog()
            && (log.replication().isPresent() || !isCleaned(point)));
  }

  long maxBytes() {
    if (limits.sustains(point)) {
      return point.log().grows()
          ? limits.growthBytes() + limits.bytes()
          : roomRecords() * (point.recordBytes() + BYTES_BESIDE_VALUE);
    }
    long stored = storedBytes(point);
    long loaded = limits.bytes() + warmUpBytes(false);
    long inFlight = point.writers() * point.recordBytes();
    return switch (point.benchmark()) {
      case COMMIT, APPEND ->
          isCleaned(point)
              ? Math.clamp(2 * inFlight, new LogFiles(point.log()).cleanedBytes(loaded), loaded)
              : loaded;
      case STORE_PUT, STORE_MIX -> loaded + stored;
      case STORE_GET, STORE_SCAN, SNAPSHOT -> stored;
      case STORE_REOPEN -> stored + stored / 2 + overwrittenPageBytes(point);
      case RECOVERY -> {
        long records = Math.max(1, point.value(Parameter.LOG_BYTES) / point.recordBytes());
        yield records * (point.recordBytes() + BYTES_BESIDE_VALUE);
      }
    };
  }

  /**
   * Returns the bytes that are worth preparing for. A log that makes its own files beforehand can't
   * grow far if each writer waits for a sync, and more files would only cost time and wear.
   */
  long likelyBytes(Floors floors) {
    LogSpec log = point.log();
    if (limits.sustains(point)) { // the segments that such a store keeps in the long run
      return log.options()
          .map(it -> Math.max(0, roomBytes() - STOCK_SEGMENTS * log.shards() * it.segmentBytes()))
          .orElse(0L);
    }
    Long syncNs = floors.referenceP50Ns();
    boolean prepares =
        log.provider().isPresent()
            || log.options().filter(it -> it.preallocation() == Preallocation.PREPARED).isPresent();
    boolean waits = point.benchmark() == Benchmark.COMMIT && log.level() == Level.SYNCED;
    if (!prepares || !waits || syncNs == null) {
      return maxBytes();
    }
    long loadNs =
        limits.warmUp().expectedNs(log, true) + point.scenario().windowNs(limits.timeNs());
    double syncs = SYNC_RATE_MARGIN * loadNs / Math.max(1, syncNs) + Statistic.P99.minCount();
    // A direct write takes whole blocks, however few records it holds.
    return Math.min(
        maxBytes(),
        (long)
            (syncs
                * (point.writers() * (double) point.recordBytes() + log.shards() * BLOCK_BYTES)));
  }
}
