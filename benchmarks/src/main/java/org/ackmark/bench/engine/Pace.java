package org.ackmark.bench.engine;

import org.ackmark.bench.profile.Point;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;

/**
 * Predicts how fast one point runs on a disk, and what it writes. The CPU's part is that of a small
 * virtual machine. Immutable.
 */
public record Pace(Point point, DiskSpeed disk) {
  public static final double CPU_NS_PER_BYTE = 1;
  private static final double PUT_CPU_NS = 1_900;
  private static final double COMMIT_CPU_NS = 700;
  private static final double ROUND_TRIP_NS = 40_000;
  private static final int HEADER_BYTES = 64;
  private static final int PAGE_BYTES = 4096;

  /** Returns the rate of its closed loop. */
  public double capacityPerSecond() {
    return 1e9 / operationNs();
  }

  /** Returns what the device writes in this time, at this rate or else at the highest possible. */
  public double bytes(double perSecond, double ns) {
    double operations = Math.min(perSecond, capacityPerSecond()) * ns / 1e9;
    // Below the capacity, a group is no larger than what arrives during one sync.
    double syncs = syncsPerOperation() > 0 ? Math.min(operations, ns / disk.syncNs()) : 0;
    return writes() ? copies() * (operations * loggedBytes() + syncs * PAGE_BYTES) : 0;
  }

  /** Returns what one replica writes to the device for an operation of the closed loop. */
  public double bytesPerOperation() {
    return loggedBytes() + syncsPerOperation() * PAGE_BYTES;
  }

  /** A log may write zeros before its records. */
  private double loggedBytes() {
    boolean builtIn = point.log().options().isPresent();
    return recordBytes() * (builtIn ? new LogFiles(point.log()).deviceFactor() : 1);
  }

  public double operationNs() {
    double sharedSyncNs = disk.syncNs() * Math.sqrt(copies()); // replicas' syncs partly overlap
    return syncsPerOperation() > 0
        ? cpuNs() + transferNs() + syncsPerOperation() * sharedSyncNs
        : Math.max(cpuNs(), transferNs());
  }

  private double syncsPerOperation() {
    boolean each =
        point
            .log()
            .options()
            .filter(it -> it.variant().policy() == Variant.Policy.PER_COMMIT)
            .isPresent();
    return point.log().level() != Level.SYNCED
        ? 0
        : each ? 1 : (double) point.log().shards() / point.writers();
  }

  public double cpuNs() {
    double ownNs =
        (point.benchmark().usesStore() ? PUT_CPU_NS : COMMIT_CPU_NS)
            + CPU_NS_PER_BYTE * point.recordBytes();
    return Math.max(
        point.log().replicas() * ownNs,
        (point.log().replicas() - 1) * ROUND_TRIP_NS / point.writers());
  }

  public double transferNs() {
    return writes() ? copies() * recordBytes() / disk.bytesPerNs() : 0;
  }

  public double recordBytes() {
    return (double) point.recordBytes() + HEADER_BYTES;
  }

  public boolean writes() {
    return point.log().hasFiles() && point.benchmark().writesLog();
  }

  public int copies() {
    return new LogFiles(point.log()).replicasHere();
  }
}
