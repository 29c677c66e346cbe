package org.ackmark.results.judge.summary;

import java.util.Objects;
import java.util.Optional;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Limit;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;

/**
 * Detects excessive write amplification, where the device receives far more bytes per commit than
 * the log wrote. Immutable.
 *
 * @param loggedBytes bytes that the log wrote; the payload if it does not count them
 * @param deviceBytes bytes that the kernel wrote to the device
 */
public record WriteAmplification(double loggedBytes, double deviceBytes) {
  /** A file system that journals data writes everything twice. */
  private static final double MAX_COPIES = 3;

  /** A sync writes whole pages: two for a small record, and some for the file system's journal. */
  private static final double MAX_BYTES_PER_SYNC = 16 << 10;

  private static final String BACKGROUND_WRITER = "backgroundBytesPerSecond";

  /**
   * Returns the amplification of a row; empty if it is ordinary or unknown. It is unknown where the
   * device's count includes other writers: replicas, a background writer, or a disturbance. A log
   * amplifies in every block, so a single ordinary block clears it.
   */
  public static Optional<WriteAmplification> excessive(Summary row) {
    Cost cost = row.cost();
    if (cost.deviceBytesPerCommit() == null || row.unreliable() || sharesDevice(row)) {
      return Optional.empty();
    }
    double counted = Objects.requireNonNullElse(cost.bytesPerCommit(), 0.0);
    double logged = Math.max(counted, row.point().recordBytes());
    double syncs = Objects.requireNonNullElse(cost.syncsPerCommit(), 1.0);
    double ordinary = MAX_COPIES * logged + syncs * MAX_BYTES_PER_SYNC;
    return logged > 0 && row.minDeviceBytesPerCommit() > ordinary
        ? Optional.of(new WriteAmplification(logged, cost.deviceBytesPerCommit()))
        : Optional.empty();
  }

  private static boolean sharesDevice(Summary row) {
    Point point = row.point();
    return Replication.of(point).isPresent()
        || (row.limit() != null && row.limit().cause() == Limit.Cause.OTHER_WRITERS)
        || BackgroundPlace.of(point) != BackgroundPlace.ALONE
        || point.params().values().containsKey(BACKGROUND_WRITER);
  }

  /** Returns a phrase such as {@code 549 times the logged bytes}. */
  public String factor() {
    return Quantities.times(deviceBytes / loggedBytes) + " times the logged bytes";
  }
}
