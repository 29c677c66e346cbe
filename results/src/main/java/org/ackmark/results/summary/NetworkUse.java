package org.ackmark.results.summary;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.results.HostUse;
import org.ackmark.results.Limit;
import org.ackmark.results.Limit.Cause;
import org.ackmark.results.Metric;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.Zoning;

/**
 * How a replicated log used the network that its commits wait for. Immutable.
 *
 * @param links the used share of each link whose bandwidth is known
 * @param roundTripNs 0 on loopback, where a message costs only CPU time
 * @param farHost the follower to which that trip is much longer than to another; else null
 */
record NetworkUse(List<Share> links, double roundTripNs, String farHost) {

  /** Returns the use of a network that is emulated on one machine, if there is any. */
  static NetworkUse emulated(Observation window) {
    Optional<Replication> on = Replication.of(window.point()).filter(it -> it.writeQuorum() > 1);
    double bytes =
        Metric.WIRE_BYTES_PER_COMMIT.of(window).orElse(0)
            * HostBottleneck.known(window.cost().commitsPerSecond());
    List<Share> links =
        on.isPresent()
                && window.point().params().values().get(Replication.BANDWIDTH)
                    instanceof Long capacity
            ? List.of(link("Each link", bytes / (on.get().replicas() - 1), capacity, null))
            : List.of();
    return new NetworkUse(links, emulatedRoundTripNs(window.point()), null);
  }

  /** Returns the delay that was configured for a commit's round trip; 0 if it needs none. */
  static double emulatedRoundTripNs(Point point) {
    Map<String, Object> values = point.params().values();
    if (Replication.of(point).filter(it -> it.writeQuorum() > 1).isEmpty()) {
      return 0;
    }
    return values.get(Replication.DELAY) instanceof Long oneWayNs
        ? 2.0 * oneWayNs
        : Zoning.of(point).filter(Zoning::emulated).map(Zoning::roundTripNs).orElse(0L);
  }

  /** Returns the share of a host's link; empty if its bandwidth is not known. */
  static Optional<Share> link(String name, HostUse host) {
    return Optional.ofNullable(host.linkPercent())
        .map(_ ->
            link(name, host.linkBytesPerSecond(), host.linkCapacityBytesPerSecond(), host.host()));
  }

  private static Share link(String name, double bytesPerSecond, double capacity, String host) {
    return new Share(
        bytesPerSecond / capacity,
        new Limit(
            Cause.LINK_BANDWIDTH,
            "%s carried %s, %s of its %s."
                .formatted(
                    name,
                    Quantities.bitRate(bytesPerSecond),
                    Share.percent(bytesPerSecond / capacity),
                    Quantities.bitRate(capacity)),
            "Use a faster network, or smaller records.",
            host));
  }

  /** Returns the round trip's share of a commit. */
  Share roundTrip(double commitNs, String advice) {
    String evidence =
        "A round trip%s takes %s, and a commit %s."
            .formatted(
                farHost == null ? "" : " to " + farHost,
                Quantities.time(roundTripNs),
                Quantities.time(commitNs));
    return new Share(
        Math.min(1, roundTripNs / commitNs), new Limit(Cause.NETWORK, evidence, advice, farHost));
  }
}
