package org.ackmark.bench.machine.limit;

import java.util.Optional;
import org.ackmark.results.judge.summary.Bottleneck;
import org.ackmark.results.judge.summary.DiskUse;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Quantities;

/**
 * Diagnoses why the disk is a log's bottleneck: a throttle, other writers, or its own speed. Has no
 * side effects.
 *
 * @param device null if device write counters are unavailable
 */
record DeviceBottleneck(DeviceUse device, LogUse log) {
  /** A throttle leaves part of each of its periods unused. */
  private static final double AT_CAP = 0.8;

  /** The bytes that a sync may add to the log's: partly filled pages, and a journal or trees. */
  private static final long EXTRA_BYTES_PER_SYNC = 32 << 10;

  private static final long EXTRA_BYTES_PER_COPYING_SYNC = 256 << 10;

  /** The log's bytes reach the device twice if its next segment is filled with zeros first. */
  private static final int MAX_OWN_COPIES = 2;

  private static final int MAX_FLUSHES_PER_SYNC = 3;

  /** The system's own work stays below these. */
  private static final double IDLE_BYTES_PER_SECOND = 8 << 20;

  private static final double IDLE_FLUSHES_PER_SECOND = 50;

  private static final double MIN_THROTTLED_SHARE = 0.4;

  private static final String FEWER_SYNCS =
      "Batch more commits per sync (group commit, more writers, a group delay)";
  private static final String FEWER_BYTES =
      "Write smaller records, or provide more disk bandwidth.";

  /** Returns the limit of a log that is known to wait for the disk. */
  Limit limit() {
    return outside().orElseGet(this::own);
  }

  /** Returns the throttle or the neighbour that holds the disk back, if there is one. */
  Optional<Limit> outside() {
    return log.disk().isShared()
        ? otherWriters()
        : declaredCap().or(this::otherWriters).or(this::hiddenCap);
  }

  /** Returns the cap of a cgroup, if the device is used up to it. */
  Optional<Limit> declaredCap() {
    if (device == null) {
      return Optional.empty();
    }
    Long maxWrites = device.caps().writesPerSecond();
    Long maxBytes = device.caps().bytesPerSecond();
    Double writes = device.writesPerSecond();
    if (maxWrites != null && writes != null && writes >= AT_CAP * maxWrites) {
      String evidence =
          "The cgroup limit is %s writes/s, and the device completed %s writes/s."
              .formatted(Quantities.number(maxWrites), Quantities.rate(writes));
      return limit(Cause.OPERATION_CAP, evidence, FEWER_SYNCS + ", or raise the IOPS limit.");
    }
    if (maxBytes != null && device.bytesPerSecond() >= AT_CAP * maxBytes) {
      String evidence =
          "The cgroup bandwidth limit is %s, and the device wrote %s."
              .formatted(rate(maxBytes), rate(device.bytesPerSecond()));
      return limit(Cause.BANDWIDTH, evidence, FEWER_BYTES);
    }
    return Optional.empty();
  }

  /** Returns other writers, if the device did more than the log can have caused. */
  Optional<Limit> otherWriters() {
    if (device == null || log.bytesPerSecond() == 0 || log.syncsPerSecond() == 0) {
      return Optional.empty(); // the log's own share of the writes is not known
    }
    long extraBytes = device.copiesOnWrite() ? EXTRA_BYTES_PER_COPYING_SYNC : EXTRA_BYTES_PER_SYNC;
    double ownBytes = MAX_OWN_COPIES * log.bytesPerSecond() + extraBytes * log.syncsPerSecond();
    double ownFlushes = MAX_FLUSHES_PER_SYNC * log.syncsPerSecond();
    String advice =
        "Find the other writing processes (iotop, pidstat -d), or move the log to a dedicated"
            + " disk.";
    if (device.bytesPerSecond() > ownBytes + IDLE_BYTES_PER_SECOND) {
      String evidence =
          "The device wrote %s, but the log accounts for only %s."
              .formatted(rate(device.bytesPerSecond()), rate(log.bytesPerSecond()));
      return log.mapped()
          ? limit(
              Cause.UNKNOWN,
              evidence
                  + " Either other processes write to the device, or msync writes whole folios"
                  + " (groups of pages).",
              null)
          : limit(Cause.OTHER_WRITERS, evidence, advice);
    }
    Double flushes = device.flushesPerSecond();
    if (flushes != null && flushes > ownFlushes + IDLE_FLUSHES_PER_SECOND) {
      String evidence =
          "The device completed %s flushes/s, but the log issued only %s syncs/s."
              .formatted(Quantities.rate(flushes), Quantities.rate(log.syncsPerSecond()));
      return limit(Cause.OTHER_WRITERS, evidence, advice);
    }
    return Optional.empty();
  }

  /** Detects a throttle outside this machine: most syncs are fast, yet the rate is steady. */
  private Optional<Limit> hiddenCap() {
    if (device == null
        || !device.steady()
        || log.disk().busyShare() < MIN_THROTTLED_SHARE
        || log.medianSyncNs() == null
        || log.disk().syncNs() < 3 * log.medianSyncNs()) {
      return Optional.empty();
    }
    String evidence =
        "The device appears throttled at a constant %s writes/s (%s), although most syncs took only %s."
            .formatted(
                Quantities.rate(device.writesPerSecond()),
                rate(device.bytesPerSecond()),
                Quantities.time(log.medianSyncNs()));
    return log.disk().bytesPerSync() >= DiskUse.LARGE_SYNC_BYTES
        ? limit(Cause.BANDWIDTH, evidence, FEWER_BYTES)
        : limit(Cause.OPERATION_CAP, evidence, FEWER_SYNCS + ", or raise the volume's limits.");
  }

  private Limit own() {
    if (log.syncsPerSecond() == 0) {
      String evidence =
          "The log never syncs, but its writes still blocked at a throughput of %s."
              .formatted(rate(log.bytesPerSecond()));
      return new Limit(Cause.UNKNOWN, evidence, null);
    }
    Limit limit = Bottleneck.ofDisk(log.disk());
    return log.maxCallNs() == null
        ? limit
        : limit.withMoreEvidence("The longest call took " + Quantities.time(log.maxCallNs()) + ".");
  }

  private static Optional<Limit> limit(Cause cause, String evidence, String advice) {
    return Optional.of(new Limit(cause, evidence, advice));
  }

  private static String rate(double bytesPerSecond) {
    return Quantities.size(bytesPerSecond) + "/s";
  }
}
