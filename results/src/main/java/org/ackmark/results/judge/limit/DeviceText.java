package org.ackmark.results.judge.limit;

import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Limit.Cause;
import org.ackmark.results.model.Quantities;

/** Words the evidence and the advice for each limit that {@link DeviceRule} can find. Immutable. */
record DeviceText(DeviceUse device, LogUse log) {
  private static final String FEWER_SYNCS =
      "Batch more commits per sync (group commit, more writers, a group delay)";
  private static final String FEWER_BYTES =
      "Write smaller records, or provide more disk bandwidth.";
  private static final String FIND_WRITERS =
      "Find the other writing processes (iotop, pidstat -d), or move the log to a dedicated disk.";

  Limit operationCap() {
    String evidence =
        "The cgroup limit is %s writes/s, and the device completed %s writes/s."
            .formatted(
                Quantities.number(device.maxWritesPerSecond()),
                Quantities.rate(device.writesPerSecond()));
    return new Limit(Cause.OPERATION_CAP, evidence, FEWER_SYNCS + ", or raise the IOPS limit.");
  }

  Limit bandwidthCap() {
    String evidence =
        "The cgroup bandwidth limit is %s, and the device wrote %s."
            .formatted(rate(device.maxBytesPerSecond()), rate(device.bytesPerSecond()));
    return new Limit(Cause.BANDWIDTH, evidence, FEWER_BYTES);
  }

  Limit hiddenCap(Cause cause) {
    String evidence =
        "The device appears throttled at a constant %s writes/s (%s), although most syncs took only %s."
            .formatted(
                Quantities.rate(device.writesPerSecond()),
                rate(device.bytesPerSecond()),
                Quantities.time(log.medianSyncNs()));
    return new Limit(
        cause,
        evidence,
        cause == Cause.BANDWIDTH ? FEWER_BYTES : FEWER_SYNCS + ", or raise the volume's limits.");
  }

  Limit foreignBytes() {
    String evidence =
        "The device wrote %s, but the log accounts for only %s."
            .formatted(rate(device.bytesPerSecond()), rate(log.bytesPerSecond()));
    return new Limit(Cause.OTHER_WRITERS, evidence, FIND_WRITERS);
  }

  Limit foreignBytesOrFolios() {
    String either =
        " Either other processes write to the device, or msync writes whole folios"
            + " (groups of pages).";
    return new Limit(Cause.UNKNOWN, foreignBytes().evidence() + either, null);
  }

  Limit foreignFlushes() {
    String evidence =
        "The device completed %s flushes/s, but the log issued only %s syncs/s."
            .formatted(
                Quantities.rate(device.flushesPerSecond()), Quantities.rate(log.syncsPerSecond()));
    return new Limit(Cause.OTHER_WRITERS, evidence, FIND_WRITERS);
  }

  Limit blockedWrites() {
    String evidence =
        "The log never syncs, but its writes still blocked at a throughput of %s."
            .formatted(rate(log.bytesPerSecond()));
    return new Limit(Cause.UNKNOWN, evidence, null);
  }

  Limit withLongestCall(Limit limit) {
    return log.maxCallNs() == null
        ? limit
        : limit.withMoreEvidence("The longest call took " + Quantities.time(log.maxCallNs()) + ".");
  }

  private static String rate(double bytesPerSecond) {
    return Quantities.size(bytesPerSecond) + "/s";
  }
}
