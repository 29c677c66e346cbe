package org.ackmark.results.judge.limit;

import static org.ackmark.results.judge.limit.HostBottleneck.known;

import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Replication;

/**
 * How one log used its disk during a measurement, beside what that disk does for a single writer.
 * An amount is 0 if it was not measured. Immutable.
 *
 * @param busyShare the share of the time that the log spent in syncs
 * @param syncNs the mean time of a sync, with the writes that wait for the device
 * @param smallSyncNs the probed time of a small write and its sync
 * @param probedBytesPerSecond the probed bandwidth
 * @param replicas how many replicas have their files on this disk
 */
public record DiskUse(
    double busyShare,
    double syncNs,
    double bytesPerSync,
    double smallSyncNs,
    double probedBytesPerSecond,
    int replicas) {

  /** The size of the probe's small write, and the least that a sync writes. */
  static final double PAGE_BYTES = 4096;

  /** If a sync of so many bytes takes longer than the probe predicts, its bytes are the reason. */
  public static final long LARGE_SYNC_BYTES = 128 << 10;

  /** The bandwidth is probed once, and may be off by this factor later. */
  private static final double PROBE_TOLERANCE = 2;

  /** Syncs that take so much longer than alone would gain as much from a disk of their own. */
  private static final double MIN_SHARED_SLOWDOWN = 1.3;

  /** Without times to compare, replicas count as slowing each other on a disk that is so busy. */
  private static final double MIN_SHARED_BUSY = 0.5;

  /** Returns the use of the measuring machine's disk. */
  public static DiskUse of(Observation window) {
    Cost cost = window.cost();
    double rate = known(cost.commitsPerSecond());
    int copies = Replication.of(window.point()).map(Replication::replicas).orElse(1);
    int here = Replication.sharingMachine(window.point());
    double smallNs = window.probeBeforeP50Ns() == null ? 0 : window.probeBeforeP50Ns();
    double bandwidth = Metric.PROBED_BYTES_PER_SECOND.of(window).orElse(0);
    double device = Metric.DEVICE_BUSY_SHARE.of(window).orElse(0);
    double syncNs = Metric.MEAN_SYNC_NS.of(window).orElse(0);
    if (syncNs > 0) {
      double share = Metric.SYNC_SHARE.of(window).orElse(0);
      double syncs = window.point().shards() * share * 1e9 / syncNs;
      // Commits also wait for the syncs of other replicas, or for the kernel's write-back.
      boolean onlyOwn = here == 1 && window.point().guarantee() == Guarantee.POWER_LOSS;
      return new DiskUse(
          Math.min(1, onlyOwn ? share : Math.max(share, device)),
          syncNs,
          syncs == 0 ? 0 : known(cost.bytesPerCommit()) / copies * rate / syncs,
          smallNs,
          bandwidth,
          here);
    }
    // The syncs of a third-party log are not timed, but the kernel counts what they cause.
    double syncs =
        rate * Metric.DEVICE_SYNCS_PER_COMMIT.of(window).orElse(known(cost.syncsPerCommit()));
    double busy = Math.min(1, device > 0 ? device : syncs * smallNs / 1e9);
    return new DiskUse(
        busy,
        syncs == 0 ? 0 : busy * 1e9 * here / syncs,
        syncs == 0 ? 0 : known(cost.deviceBytesPerCommit()) * rate / syncs,
        smallNs,
        bandwidth,
        here);
  }

  /** Returns the use of a follower's disk, which was not probed, and is taken to be like this. */
  DiskUse on(HostUse follower, double bytesPerSecond) {
    double busy = known(follower.diskBusyPercent()) / 100;
    double ns = known(follower.syncNs());
    double bytes = busy == 0 ? 0 : bytesPerSecond * ns / 1e9 / busy;
    return new DiskUse(busy, ns, bytes, smallSyncNs, probedBytesPerSecond, 1);
  }

  /** Returns whether the other replicas on this disk slowed its syncs. */
  public boolean isShared() {
    boolean compared = syncNs > 0 && smallSyncNs > 0;
    return replicas > 1
        && (compared ? syncNs >= MIN_SHARED_SLOWDOWN * aloneNs() : busyShare >= MIN_SHARED_BUSY);
  }

  double aloneNs() {
    return smallSyncNs + transferNs(Math.max(0, bytesPerSync - PAGE_BYTES));
  }

  private double transferNs(double bytes) {
    return probedBytesPerSecond == 0 ? 0 : 1e9 * bytes / probedBytesPerSecond;
  }

  /** Returns the part of a sync's time that depends on its bytes. */
  double bandwidthPart() {
    double furtherNs = Math.max(0, syncNs - smallSyncNs);
    if (bytesPerSync < LARGE_SYNC_BYTES) { // the time may also have gone to a queue or a throttle
      furtherNs =
          Math.min(furtherNs, PROBE_TOLERANCE * transferNs(Math.max(0, bytesPerSync - PAGE_BYTES)));
    }
    return Math.min(1, (transferNs(PAGE_BYTES) + furtherNs) / syncNs);
  }
}
