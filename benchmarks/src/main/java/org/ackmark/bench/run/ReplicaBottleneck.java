package org.ackmark.bench.run;

import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.jmh.ForkMetric;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.Limit;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Quantities;
import org.ackmark.results.Zoning;
import org.ackmark.wal.Level;

/**
 * Identifies the bottleneck of a replicated log that saturates neither the CPU nor the disk. The
 * writers wait for each commit, so commit latency limits the throughput. The bottleneck is either
 * the network round trip or the sync, whichever contributes more to that latency.
 */
final class ReplicaBottleneck {
  /** A commit may wait for the step of the group before it, for its own, and for the processors. */
  private static final double MIN_SHARE = 0.25;

  private ReplicaBottleneck() {}

  /**
   * Returns the bottleneck; empty if no probed time explains enough of the median commit.
   *
   * @param smallSyncNs probed time of a small write and its sync; null if not known
   * @param remoteHosts whether the hosts, if there are any, are beyond loopback
   */
  static Optional<Limit> of(
      Replication on, Map<ForkMetric, Double> metrics, Long smallSyncNs, boolean remoteHosts) {
    Double p50Ns = metrics.get(ForkMetric.P50_NS);
    if (p50Ns == null) {
      return Optional.empty();
    }
    boolean synced = on.quorum().level() == Level.SYNCED;
    double networkNs = networkNs(on, metrics, remoteHosts);
    // Replicas in one process are not probed. Their syncs queue at one device.
    double queuedNs = smallSyncNs == null ? 0 : (double) smallSyncNs * on.quorum().n();
    double syncNs = synced ? metrics.getOrDefault(ForkMetric.SYNC_P50_NS, queuedNs) : 0;
    if (Math.max(networkNs, syncNs) >= MIN_SHARE * p50Ns) {
      return Optional.of(
          networkNs > syncNs
              ? waited(Cause.NETWORK, "A round trip takes", networkNs, p50Ns)
              : waited(Cause.SYNC_TIME, "The syncs take about", syncNs, p50Ns));
    }
    return Optional.empty();
  }

  /**
   * Returns the round trip that is known to be the network's. Over loopback a probe measures only
   * the nodes, which are slow while their code is not compiled, so just the emulated part counts.
   */
  private static double networkNs(
      Replication on, Map<ForkMetric, Double> metrics, boolean remoteHosts) {
    double probedNs = metrics.getOrDefault(ForkMetric.NETWORK_P50_NS, 0.0);
    if ((on.placement() == Placement.HOSTS && remoteHosts)
        || on.link().bandwidthBytesPerSecond() > 0) {
      return probedNs;
    }
    double delayedNs = Math.min(probedNs, 2.0 * on.link().delayNs());
    return on.zoning().map(Zoning::roundTripNs).map(Long::doubleValue).orElse(delayedNs);
  }

  private static Limit waited(Cause cause, String what, double ns, double p50Ns) {
    return new Limit(
        cause,
        "%s %s, and the median commit takes %s."
            .formatted(what, Quantities.time(ns), Quantities.time(p50Ns)),
        "More concurrent writers would amortise this latency.");
  }
}
