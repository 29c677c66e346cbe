package org.ackmark.bench.run;

import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.subject.LogFiles;
import org.ackmark.results.model.Quantile;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;

/**
 * Predicts how long the load of one point takes on a disk, and what it writes. The CPU's part is
 * that of a small virtual machine. Immutable.
 */
record WindowCost(Point point, JvmReuse reuse, DiskSpeed disk) {
  private static final double PUT_CPU_NS = 1_900;
  private static final double COMMIT_CPU_NS = 700;
  private static final double CPU_NS_PER_BYTE = 1;
  private static final double ROUND_TRIP_NS = 40_000;

  /** The share of the probed bandwidth that such a store gets, between its snapshots' syncs. */
  private static final double USABLE_BANDWIDTH = 0.6;

  private static final int HEADER_BYTES = 64;
  private static final int PAGE_BYTES = 4096;

  /** Starting JMH, collecting garbage and settling, in a JVM that has rehearsed. */
  private static final double REHEARSED_NS = 330e6;

  /** The syncs for preparing, opening, filling and closing one replica. */
  private static final int SYNCS_BESIDE = 15;

  /** The writes in flight finish after both parts of the warm-up, and after the window. */
  private static final int DRAINS = 3;

  /**
   * Returns how many operations a window needs for its percentile, and for a large store's
   * snapshot.
   */
  static long minOperations(Point point, JvmReuse reuse) {
    Profile profile = reuse.profile();
    if (!profile.showsResults() || point.scenario().background() != null) {
      return 0;
    }
    if (!reuse.rehearses(point)) {
      return Quantile.P99.minCount();
    }
    Quantile shown =
        point.writers() == 1 && point.benchmark().usesStore() ? Quantile.P50 : Quantile.P99;
    // The table pools the blocks, of which a third may be left out.
    long share = Math.ceilDiv(shown.minCount(), Math.ceilDiv(2 * profile.blocks(), 3));
    return Math.max(share, new LogSpace(point, profile.limits()).minRecords());
  }

  /** Returns by how much a window of this length is extended for its {@link #minOperations}. */
  double extensionNs(double windowNs) {
    double missingNs = writes() ? minOperations(point, reuse) * operationNs() - windowNs : 0;
    return missingNs > Trial.MAX_EXTENSION_NS ? 0 : Math.max(0, missingNs);
  }

  /** Returns the whole time of a window in a JVM that has rehearsed. */
  double rehearsedNs(double windowNs) {
    double loadNs = warmUpNs() + windowNs + extensionNs(windowNs);
    double openingNs =
        copies()
            * (SYNCS_BESIDE * point.log().shards() * disk.syncNs()
                + LogSpace.storedBytes(point) / disk.bytesPerNs());
    return REHEARSED_NS
        + openingNs
        + loadNs
        + DRAINS * point.writers() * operationNs()
        + writeBackNs(warmUpNs())
        + writeBackNs(windowNs);
  }

  /** Returns what the device writes for a window and its warm-up. */
  double bytes(double windowNs) {
    double each = recordBytes() + (syncsPerOperation() * PAGE_BYTES);
    double operations = operations(warmUpNs()) + operations(windowNs + extensionNs(windowNs));
    if (point.log().options().isPresent()) {
      each += (new LogFiles(point.log()).deviceFactor() - 1) * recordBytes(); // the zeros before it
    }
    long filled = point.benchmark().usesStore() ? LogSpace.storedBytes(point) : 0;
    return writes() ? copies() * (operations * each + filled) : 0;
  }

  /** Returns how long a store that never syncs waits for the disk after a load of this length. */
  private double writeBackNs(double loadNs) {
    if (!fillsPageCache()) {
      return 0;
    }
    double snapshots = (double) space().recordsPerSnapshot();
    double overlapNs =
        Math.max(0, loadNs - snapshots * cpuNs()); // the first snapshot starts the disk
    return Math.max(0, operations(loadNs) * transferNs() - overlapNs);
  }

  /**
   * Returns whether it is a store that never syncs, and probably logs faster than the disk writes.
   */
  boolean outrunsDisk() {
    // The probe's time includes the copy into the page cache, which is the CPU's part.
    double deviceNs = transferNs() - copies() * recordBytes() * CPU_NS_PER_BYTE;
    return fillsPageCache() && deviceNs > USABLE_BANDWIDTH * cpuNs();
  }

  /** Returns the rate that a window of this length will show. */
  double perSecond(double windowNs) {
    return 1e9 * operations(windowNs) / (windowNs + writeBackNs(windowNs));
  }

  private double operations(double loadNs) {
    return fillsPageCache()
        ? Math.min(loadNs / cpuNs(), loadNs / transferNs() + space().roomRecords())
        : loadNs / operationNs();
  }

  private double operationNs() {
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

  private double cpuNs() {
    double ownNs =
        (point.benchmark().usesStore() ? PUT_CPU_NS : COMMIT_CPU_NS)
            + CPU_NS_PER_BYTE * point.recordBytes();
    return Math.max(
        point.log().replicas() * ownNs,
        (point.log().replicas() - 1) * ROUND_TRIP_NS / point.writers());
  }

  private double transferNs() {
    return writes() ? copies() * recordBytes() / disk.bytesPerNs() : 0;
  }

  private double recordBytes() {
    return (double) point.recordBytes() + HEADER_BYTES;
  }

  private double warmUpNs() {
    return (double)
        reuse.warmUp(point, reuse.profile().limitsOf(point), false).expectedNs(point.log(), false);
  }

  private boolean writes() {
    return point.log().hasFiles() && point.benchmark().writesLog();
  }

  private boolean fillsPageCache() {
    return point.log().syncsOnlyOnRequest() && reuse.profile().limits().sustains(point);
  }

  private int copies() {
    return new LogFiles(point.log()).replicasHere();
  }

  private LogSpace space() {
    return new LogSpace(point, reuse.profile().limits());
  }
}
