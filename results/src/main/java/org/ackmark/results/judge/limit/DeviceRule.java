package org.ackmark.results.judge.limit;

import java.util.Optional;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;

/**
 * The part of the {@link Bottleneck} rule that says why a disk is slow: a throttle, other writers,
 * or its own speed. Immutable.
 *
 * @param device null if device write counters are unavailable
 */
record DeviceRule(DeviceUse device, LogUse log) {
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
    if (isAtCap(device.writesPerSecond(), device.maxWritesPerSecond())) {
      return Optional.of(text().operationCap());
    }
    return isAtCap(device.bytesPerSecond(), device.maxBytesPerSecond())
        ? Optional.of(text().bandwidthCap())
        : Optional.empty();
  }

  private static boolean isAtCap(Double used, Long cap) {
    return used != null && cap != null && used >= AT_CAP * cap;
  }

  /** Returns other writers, if the device did more than the log can have caused. */
  Optional<Limit> otherWriters() {
    if (device == null || log.bytesPerSecond() == 0 || log.syncsPerSecond() == 0) {
      return Optional.empty(); // the log's own share of the writes is not known
    }
    long extraBytes = device.copiesOnWrite() ? EXTRA_BYTES_PER_COPYING_SYNC : EXTRA_BYTES_PER_SYNC;
    double ownBytes = MAX_OWN_COPIES * log.bytesPerSecond() + extraBytes * log.syncsPerSecond();
    double ownFlushes = MAX_FLUSHES_PER_SYNC * log.syncsPerSecond();
    if (device.bytesPerSecond() > ownBytes + IDLE_BYTES_PER_SECOND) {
      return Optional.of(log.mapped() ? text().foreignBytesOrFolios() : text().foreignBytes());
    }
    Double flushes = device.flushesPerSecond();
    return flushes != null && flushes > ownFlushes + IDLE_FLUSHES_PER_SECOND
        ? Optional.of(text().foreignFlushes())
        : Optional.empty();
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
    boolean large = log.disk().bytesPerSync() >= DiskUse.LARGE_SYNC_BYTES;
    return Optional.of(text().hiddenCap(large ? Cause.BANDWIDTH : Cause.OPERATION_CAP));
  }

  private Limit own() {
    return log.syncsPerSecond() == 0
        ? text().blockedWrites()
        : text().withLongestCall(ResourceRule.ofDisk(log.disk()));
  }

  private DeviceText text() {
    return new DeviceText(device, log);
  }
}
