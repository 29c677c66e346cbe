package org.ackmark.results.model;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;

/**
 * The throughput and latency of one sync method, measured directly on the disk with no write-ahead
 * log involved. If the method was skipped, the record holds the reason instead.
 *
 * @param method how the bytes were made durable, such as {@code fdatasync}
 * @param sizeBytes bytes of one operation
 * @param queueDepth operations in flight
 * @param opsPerSecond operations per second; absent if skipped
 * @param latency latency of one operation
 * @param deviceFlushesPerSync flushes that the kernel counted at the device; absent if it does not
 *     count them
 * @param skipped why it was not measured; absent if it was
 * @param block the measurement round that followed this probe, counted from 0; absent outside a
 *     benchmark run
 * @param startedAt when it began; absent outside a run
 */
@RecordBuilder
public record ProbePoint(
    String method,
    int sizeBytes,
    int queueDepth,
    Double opsPerSecond,
    @JsonUnwrapped Latency latency,
    Double deviceFlushesPerSync,
    String skipped,
    Integer block,
    Instant startedAt)
    implements ProbePointBuilder.With {

  public ProbePoint {
    Checks.text("method", method);
    Checks.atLeast(1, "sizeBytes", sizeBytes);
    Checks.atLeast(1, "queueDepth", queueDepth);
    Checks.quantity("opsPerSecond", opsPerSecond);
    Checks.quantity("deviceFlushesPerSync", deviceFlushesPerSync);
    Checks.atLeast(0, "block", block);
    latency = latency == null ? Latency.none() : latency;
    if ((opsPerSecond == null) == (skipped == null)) {
      throw new IllegalArgumentException("exactly one of opsPerSecond and skipped must be present");
    }
    if (opsPerSecond != null && opsPerSecond == 0) {
      throw new IllegalArgumentException(
          "opsPerSecond=0 is not allowed; omit opsPerSecond and give a reason in 'skipped'");
    }
  }

  /** Returns a measured point; {@code deviceFlushesPerSync} may be null. */
  public static ProbePoint measured(
      String method,
      int sizeBytes,
      int queueDepth,
      double opsPerSecond,
      Latency latency,
      Double deviceFlushesPerSync) {
    return ProbePointBuilder.builder()
        .method(method)
        .sizeBytes(sizeBytes)
        .queueDepth(queueDepth)
        .opsPerSecond(opsPerSecond)
        .latency(latency)
        .deviceFlushesPerSync(deviceFlushesPerSync)
        .build();
  }

  public static ProbePoint skipped(String method, int sizeBytes, int queueDepth, String reason) {
    return new ProbePoint(
        method, sizeBytes, queueDepth, null, Latency.none(), null, reason, null, null);
  }

  public ProbePoint inRun(int block, Instant startedAt) {
    return with().block(block).startedAt(startedAt).build();
  }
}
