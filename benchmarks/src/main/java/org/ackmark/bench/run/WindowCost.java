package org.ackmark.bench.run;

import java.util.List;
import java.util.Objects;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.engine.Pace;
import org.ackmark.bench.measure.Trial;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.profile.Limits;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.model.Status;

/** Predicts how long a window of a run takes on a disk, and what it writes. Immutable. */
record WindowCost(Point point, JvmReuse reuse, DiskSpeed disk) {
  /** The share of the probed bandwidth that such a store gets, between its snapshots' syncs. */
  private static final double USABLE_BANDWIDTH = 0.6;

  /** Starting JMH, collecting garbage and settling, in a JVM that has rehearsed. */
  private static final double REHEARSED_NS = 110e6;

  /** Allocating the buffers of one replica, and connecting it. */
  private static final double REPLICA_NS = 25e6;

  /** The syncs for preparing, opening, filling and closing one replica. */
  private static final int SYNCS_BESIDE = 15;

  /** After the warm-up and after the window, the writes in flight finish. */
  private static final int DRAINS = 2;

  /** The table pools a row's windows, of which some may later turn out to be disturbed. */
  private static final double SPARE_OPERATIONS = 1.25;

  /**
   * Returns how many operations a window needs for its percentile, and for a large store's
   * snapshot.
   *
   * @param earlier the observations of the run so far; the row's valid ones count
   */
  long minOperations(int block, List<Observation> earlier) {
    Profile profile = reuse.profile();
    if (!profile.showsResults() || point.scenario().background() != null) {
      return 0;
    }
    if (!reuse.rehearses(point)) {
      return Statistic.P99.minCount();
    }
    Statistic shown =
        point.writers() == 1 && point.benchmark().usesStore() ? Statistic.P50 : Statistic.P99;
    var stored = point.stored();
    long made =
        earlier.stream()
            .filter(it -> it.status() == Status.OK && it.point().equals(stored))
            .map(it -> it.cost().commits())
            .filter(Objects::nonNull)
            .mapToLong(Long::longValue)
            .sum();
    long missing = (long) (SPARE_OPERATIONS * shown.minCount()) - made;
    int windows = profile.windowsFrom(block < profile.blocks() ? block : 0, point);
    return Math.max(Math.ceilDiv(missing, Math.max(1, windows)), space().minRecords());
  }

  /**
   * Returns the warm-up of a window. A rehearsed row gets none if its writes in flight would
   * outlast the window: it only waits for the disk, and gains nothing from warm buffers.
   */
  WarmUp warmUp(Limits limits, boolean freshJvm) {
    boolean waits =
        reuse.rehearses(point)
            && limits.warmUpOf(point).automatic()
            && drainNs() > limits.timeNs() / 2.0;
    return waits ? WarmUp.NONE : reuse.warmUp(point, limits, freshJvm);
  }

  private double drainNs() {
    return pace().writes() ? point.writers() * pace().operationNs() : 0;
  }

  /** Returns by how much a window of this length is extended for its {@link #minOperations}. */
  double extensionNs(double windowNs) {
    double missingNs =
        pace().writes()
            ? minOperations(0, List.of()) * pace().operationNs() - windowNs - drainNs()
            : 0;
    return missingNs > Trial.MAX_EXTENSION_NS ? 0 : Math.max(0, missingNs);
  }

  /** Returns the whole time of a window in a JVM that has rehearsed. */
  double rehearsedNs(double windowNs) {
    double loadNs = warmUpNs() + windowNs + extensionNs(windowNs);
    double openingNs =
        pace().copies()
            * (REPLICA_NS
                + SYNCS_BESIDE * point.log().shards() * disk.syncNs()
                + LogSpace.storedBytes(point) / disk.bytesPerNs());
    return REHEARSED_NS
        + openingNs
        + loadNs
        + (warmUpNs() > 0 ? DRAINS : 1) * drainNs()
        + writeBackNs(warmUpNs())
        + writeBackNs(windowNs);
  }

  /** Returns what the device writes for a window and its warm-up. */
  double bytes(double windowNs) {

    double operations = operations(warmUpNs()) + operations(windowNs + extensionNs(windowNs));
    long filled = point.benchmark().usesStore() ? LogSpace.storedBytes(point) : 0;
    return pace().writes()
        ? pace().copies() * (operations * pace().bytesPerOperation() + filled)
        : 0;
  }

  /** Returns how long a store that never syncs waits for the disk after a load of this length. */
  private double writeBackNs(double loadNs) {
    if (!fillsPageCache()) {
      return 0;
    }
    double snapshots = (double) space().recordsPerSnapshot();
    double overlapNs =
        Math.max(0, loadNs - snapshots * pace().cpuNs()); // the first snapshot starts the disk
    return Math.max(0, operations(loadNs) * pace().transferNs() - overlapNs);
  }

  /**
   * Returns whether it is a store that never syncs, and probably logs faster than the disk writes.
   */
  boolean outrunsDisk() {
    // The probe's time includes the copy into the page cache, which is the CPU's part.
    double deviceNs =
        pace().transferNs() - pace().copies() * pace().recordBytes() * Pace.CPU_NS_PER_BYTE;
    return fillsPageCache() && deviceNs > USABLE_BANDWIDTH * pace().cpuNs();
  }

  /** Returns the limits that the row will probably have. */
  Limits likelyLimits() {
    WindowLength length =
        pace().transferNs() > pace().cpuNs() ? WindowLength.WHOLE : WindowLength.SHORT;
    return length.of(reuse.profile(), point);
  }

  /** Returns the rate that a window of this length will show. */
  double perSecond(double windowNs) {
    return 1e9 * operations(windowNs) / (windowNs + writeBackNs(windowNs));
  }

  private double operations(double loadNs) {
    return fillsPageCache()
        ? Math.min(loadNs / pace().cpuNs(), loadNs / pace().transferNs() + space().roomRecords())
        : loadNs / pace().operationNs();
  }

  private double warmUpNs() {
    return (double) warmUp(likelyLimits(), false).expectedNs(point.log(), false);
  }

  private boolean fillsPageCache() {
    return point.log().syncsOnlyOnRequest() && reuse.profile().limits().sustains(point);
  }

  private Pace pace() {
    return new Pace(point, disk);
  }

  private LogSpace space() {
    return new LogSpace(point, reuse.profile().limits());
  }
}
