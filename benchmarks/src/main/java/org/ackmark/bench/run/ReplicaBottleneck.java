package org.ackmark.bench.run;

import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.results.Limit;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Metric;
import org.ackmark.results.Quantities;
import org.ackmark.results.Zoning;
import org.ackmark.wal.Level;

/**
 * Identifies the bottleneck of a replicated log that saturates neither the CPU nor the disk. The
 * writers wait for each commit, so commit latency limits the throughput. The bottleneck is either a
 * full link, or else the network round trip or the sync, whichever contributes more to that
 * latency.
 */
final class ReplicaBottleneck {
  /** A commit may wait for the step of the group before it, for its own, and for the processors. */
  private static final double MIN_SHARE = 0.25;

  private static final double FULL_SHARE = 0.75;

  private ReplicaBottleneck() {}

  /**
   * Returns the bottleneck; empty if no probed time explains enough of the median commit.
   *
   * @param smallSyncNs probed time of a small write and its sync; null if not known
   * @param remoteHosts whether the hosts, if there are any, are beyond loopback
   */
  static Optional<Limit> of(
      Replication on, Map<Metric, Double> metrics, Long smallSyncNs, boolean remoteHosts) {
    Double p50Ns = metrics.get(Metric.P50_NS);
    if (p50Ns == null) {
      return Optional.empty();
    }
    Optional<Limit> full = fullLink(on, metrics);
    if (full.isPresent()) {
      return full;
    }
    boolean synced = on.quorum().level() == Level.SYNCED;
    double networkNs = networkNs(on, metrics, remoteHosts);
    // Replicas in one process are not probed. Their syncs queue at one device.
    double queuedNs = smallSyncNs == null ? 0 : (double) smallSyncNs * on.quorum().n();
    double syncNs = synced ? metrics.getOrDefault(Metric.SYNC_P50_NS, queuedNs) : 0;
    if (Math.max(networkNs, syncNs) >= MIN_SHARE * p50Ns) {
      return Optional.of(
          networkNs > syncNs
              ? Limit.ofLatency(Cause.NETWORK, "A round trip takes", networkNs, p50Ns)
              : Limit.ofLatency(Cause.SYNC_TIME, "The syncs take about", syncNs, p50Ns));
    }
    return Optional.empty();
  }

  /**
   * Returns the round trip that is known to be the network's. Over loopback a probe measures only
   * the nodes, which are slow while their code is not compiled, so just the emulated part counts.
   */
  private static double networkNs(
      Replication on, Map<Metric, Double> metrics, boolean remoteHosts) {
    double probedNs = metrics.getOrDefault(Metric.NETWORK_P50_NS, 0.0);
    if ((on.placement() == Placement.HOSTS && remoteHosts)
        || on.link().bandwidthBytesPerSecond() > 0) {
      return probedNs;
    }
    double delayedNs = Math.min(probedNs, 2.0 * on.link().delayNs());
    return on.zoning().map(Zoning::roundTripNs).map(Long::doubleValue).orElse(delayedNs);
  }

  /**
   * The probe sends all records in flight, so on a full link it would take their transfer for
   * latency.
   */
  private static Optional<Limit> fullLink(Replication on, Map<Metric, Double> metrics) {
    double seconds = metrics.getOrDefault(Metric.ACTIVE_NS, 0.0) / 1e9;
    double bytes =
        metrics.getOrDefault(Metric.WIRE_BYTES_PER_COMMIT, 0.0)
            * metrics.getOrDefault(Metric.COMMITS, 0.0);
    long capacity = on.link().bandwidthBytesPerSecond();
    double each = bytes / seconds / (on.quorum().n() - 1);
    return capacity > 0 && each >= FULL_SHARE * capacity
        ? Optional.of(
            new Limit(
                Cause.LINK_BANDWIDTH,
                "Each link carried %s/s, %s of its %s/s."
                    .formatted(
                        Quantities.size(Math.round(each)),
                        Quantities.percent(100 * each / capacity),
                        Quantities.size(capacity)),
                Limit.WIDER_LINK))
        : Optional.empty();
  }
}
