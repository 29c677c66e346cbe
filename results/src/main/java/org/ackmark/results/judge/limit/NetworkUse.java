package org.ackmark.results.judge.limit;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.HostUse;
import org.ackmark.results.model.Links;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Zoning;

/**
 * How a replicated log used the network that its commits wait for. Immutable.
 *
 * @param links those whose bandwidth is known
 * @param roundTripNs 0 on loopback, where a message costs only CPU time
 * @param farHost the follower to which that trip is much longer than to another; else null
 */
record NetworkUse(List<Link> links, double roundTripNs, String farHost) {

  /**
   * The use of a link, in bytes per second.
   *
   * @param host null for the equal links of an emulated network
   */
  record Link(String host, boolean ofLeader, double used, double capacity) {
    /** Returns the link of a host; empty if its bandwidth is not known. */
    static Optional<Link> of(HostUse host, boolean leads) {
      return Optional.ofNullable(host.linkPercent())
          .map(_ ->
              new Link(
                  host.host(),
                  leads,
                  host.linkBytesPerSecond(),
                  host.linkCapacityBytesPerSecond()));
    }

    double share() {
      return used / capacity;
    }
  }

  /** Returns the use of a network that is emulated on one machine, if there is any. */
  static NetworkUse emulated(Observation window) {
    Optional<Replication> on = Replication.of(window.point()).filter(it -> it.writeQuorum() > 1);
    double bytes =
        Metric.WIRE_BYTES_PER_COMMIT.of(window).orElse(0)
            * HostBottleneck.known(window.cost().commitsPerSecond());
    long capacity = Links.of(window.point()).bytesPerSecond();
    List<Link> links =
        on.isPresent() && capacity > 0
            ? List.of(new Link(null, false, bytes / (on.get().replicas() - 1), capacity))
            : List.of();
    return new NetworkUse(links, emulatedRoundTripNs(window.point()), null);
  }

  /** Returns the delay that was configured for a commit's round trip; 0 if it needs none. */
  static double emulatedRoundTripNs(Point point) {
    long oneWayNs = Links.of(point).delayNs();
    if (Replication.of(point).filter(it -> it.writeQuorum() > 1).isEmpty()) {
      return 0;
    }
    return oneWayNs > 0
        ? 2.0 * oneWayNs
        : Zoning.of(point).filter(Zoning::emulated).map(Zoning::roundTripNs).orElse(0L);
  }
}
