package org.ackmark.bench.machine.limit;

import java.util.Optional;
import org.ackmark.results.Limit;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Quantities;

/**
 * Finds out why a device is slow, once it is known that a log waits for it. Pure.
 *
 * @param device null if no device counts what is written
 */
record DeviceLimit(DeviceUse device, LogUse log) {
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
  private static final long LARGE_SYNC_BYTES = 128 << 10;
  private static final double MIN_THROTTLED_SHARE = 0.4;

  private static final String FEWER_SYNCS =
      "Share each sync among more commits (group commit, more writers, a group delay)";
  private static final String FEWER_BYTES = "Write smaller records, or get more bandwidth.";

  Limit limit() {
    return declaredCap()
        .or(this::otherWriters)
        .or(this::hiddenCap)
        .or(this::bandwidth)
        .orElseGet(this::syncTime);
  }

  /** Returns the cap of a control group, if the device is used up to it. */
  Optional<Limit> declaredCap() {
    if (device == null) {
      return Optional.empty();
    }
    Long maxWrites = device.caps().writesPerSecond();
    Long maxBytes = device.caps().bytesPerSecond();
    Double writes = device.writesPerSecond();
    if (maxWrites != null && writes != null && writes >= AT_CAP * maxWrites) {
      String evidence =
          "The control group allows %s writes/s, and the device did %s."
              .formatted(Quantities.number(maxWrites), Quantities.rate(writes));
      return limit(Cause.OPERATION_CAP, evidence, FEWER_SYNCS + ", or raise the cap.");
    }
    if (maxBytes != null && device.bytesPerSecond() >= AT_CAP * maxBytes) {
      String evidence =
          "The control group allows %s, and the device wrote %s."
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
    String advice = "Find them (iotop, pidstat -d), or give the log a disk of its own.";
    if (device.bytesPerSecond() > ownBytes + IDLE_BYTES_PER_SECOND) {
      String evidence =
          "The device wrote %s, and the log only %s."
              .formatted(rate(device.bytesPerSecond()), rate(log.bytesPerSecond()));
      return log.mapped()
          ? limit(
              Cause.UNKNOWN, evidence + " Others write to it, or msync writes whole folios.", null)
          : limit(Cause.OTHER_WRITERS, evidence, advice);
    }
    Double flushes = device.flushesPerSecond();
    if (flushes != null && flushes > ownFlushes + IDLE_FLUSHES_PER_SECOND) {
      String evidence =
          "The device did %s flushes/s, and the log only %s syncs/s."
              .formatted(Quantities.rate(flushes), Quantities.rate(log.syncsPerSecond()));
      return limit(Cause.OTHER_WRITERS, evidence, advice);
    }
    return Optional.empty();
  }

  /** Detects a throttle outside this machine: most syncs are fast, yet the rate is steady. */
  private Optional<Limit> hiddenCap() {
    if (device == null
        || !device.steady()
        || log.busyShare() < MIN_THROTTLED_SHARE
        || log.medianSyncNs() == null
        || log.meanSyncNs() < 3 * log.medianSyncNs()) {
      return Optional.empty();
    }
    String evidence =
        "The device held a steady %s writes/s (%s), although most syncs took only %s."
            .formatted(
                Quantities.rate(device.writesPerSecond()),
                rate(device.bytesPerSecond()),
                Quantities.time(log.medianSyncNs()));
    return log.bytesPerSync() >= LARGE_SYNC_BYTES
        ? limit(Cause.BANDWIDTH, evidence, FEWER_BYTES)
        : limit(Cause.OPERATION_CAP, evidence, FEWER_SYNCS + ", or raise the volume's limits.");
  }

  private Optional<Limit> bandwidth() {
    if (log.syncsPerSecond() == 0) {
      String evidence =
          "The log never syncs, yet its writes of %s had to wait."
              .formatted(rate(log.bytesPerSecond()));
      return limit(Cause.UNKNOWN, evidence, null);
    }
    if (log.smallSyncNs() == null
        || log.bytesPerSync() < LARGE_SYNC_BYTES
        || log.meanSyncNs() < 2 * log.smallSyncNs()) {
      return Optional.empty();
    }
    String evidence =
        "The log wrote %s: a sync of %s took %s, and a small one takes %s."
            .formatted(
                rate(log.bytesPerSecond()),
                Quantities.size(log.bytesPerSync()),
                Quantities.time(log.meanSyncNs()),
                Quantities.time(log.smallSyncNs()));
    return limit(Cause.BANDWIDTH, evidence, FEWER_BYTES);
  }

  private Limit syncTime() {
    String mean = Quantities.time(log.meanSyncNs());
    String time =
        log.maxCallNs() == null
            ? "takes about " + mean
            : "took " + mean + " on average and up to " + Quantities.time(log.maxCallNs());
    String evidence =
        "A write and its sync %s, %s times a second."
            .formatted(time, Quantities.rate(log.syncsPerSecond()));
    return new Limit(Cause.SYNC_TIME, evidence, FEWER_SYNCS + ", or take a faster device.");
  }

  private static Optional<Limit> limit(Cause cause, String evidence, String advice) {
    return Optional.of(new Limit(cause, evidence, advice));
  }

  private static String rate(double bytesPerSecond) {
    return Quantities.size(bytesPerSecond) + "/s";
  }
}
