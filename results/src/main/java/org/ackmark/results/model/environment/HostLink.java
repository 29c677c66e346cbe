package org.ackmark.results.model.environment;

import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;

/**
 * The network between the leader and a follower, as probed before a run. Since 1.10. Immutable.
 *
 * @param leader the leader's interface towards the follower; absent if unknown
 * @param follower the follower's interface towards the leader; absent if unknown
 * @param atLeast whether the link may carry more than {@code bytesPerSecond}
 */
public record HostLink(
    NetworkInterface leader,
    NetworkInterface follower,
    long roundTripNs,
    long bytesPerSecond,
    boolean atLeast) {
  /** Two probes of one link differ by less, even on a busy machine. */
  private static final double ROUND_TRIP_FACTOR = 2;

  private static final long ROUND_TRIP_NOISE_NS = 250_000;
  private static final double BANDWIDTH_FACTOR = 1.5;

  /** Returns both ends, such as {@code eth0 (1,000 Mbit/s, MTU 1500) - eth1 (MTU 1500)}. */
  public String ends() {
    return described(leader) + " - " + described(follower);
  }

  public String bandwidth() {
    return (atLeast ? "at least " : "") + Quantities.size(bytesPerSecond) + "/s";
  }

  /** Returns its values of the facts in which another link differs by more than a probe's noise. */
  public SortedMap<String, String> unlike(HostLink other) {
    SortedMap<String, String> facts = new TreeMap<>();
    if (differ(leader, other.leader) || differ(follower, other.follower)) {
      facts.put("link.interfaces", ends());
    }
    if (isFartherThan(other) || other.isFartherThan(this)) {
      facts.put("link.roundTrip", Quantities.time(roundTripNs));
    }
    if (isNarrowerThan(other) || other.isNarrowerThan(this)) {
      facts.put("link.bandwidth", bandwidth());
    }
    return facts;
  }

  private boolean isFartherThan(HostLink other) {
    return roundTripNs > ROUND_TRIP_FACTOR * other.roundTripNs
        && roundTripNs > other.roundTripNs + ROUND_TRIP_NOISE_NS;
  }

  private boolean isNarrowerThan(HostLink other) {
    return !atLeast && BANDWIDTH_FACTOR * bytesPerSecond < other.bytesPerSecond;
  }

  private static boolean differ(NetworkInterface one, NetworkInterface other) {
    return one != null && other != null && !described(one).equals(described(other));
  }

  private static String described(NetworkInterface end) {
    if (end == null) {
      return "an unknown interface";
    }
    String speed = end.speedMbps() == null ? null : Quantities.number(end.speedMbps()) + " Mbit/s";
    String mtu = "MTU " + Objects.toString(end.mtuBytes(), "unknown");
    return end.name() + " (" + Phrases.joined(", ", speed, mtu) + ")";
  }
}
