package org.ackmark.results.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The placement of a benchmark's replicas in availability zones. Immutable.
 *
 * @param emulated whether the network between the zones was emulated on one machine
 * @param leader the zone of the leader
 * @param alike the other zones that would be equivalent locations for the leader, as text; null if
 *     there are none
 * @param down the zone that was down; null for none
 * @param followers the zone of each follower, and its route if that was emulated
 * @param roundTripNs the emulated round-trip time from the leader to the last replica needed for a
 *     write quorum; null for real hosts
 * @param spareRoundTripNs the emulated round-trip time to the next nearest replica; null for real
 *     hosts, or if there is no further replica
 * @param fullest the zone with the most replicas
 * @param fullestReplicas how many replicas that zone holds
 */
public record Zoning(
    boolean emulated,
    String leader,
    String alike,
    String down,
    String followers,
    Long roundTripNs,
    Long spareRoundTripNs,
    String fullest,
    int fullestReplicas) {
  /** Explains why only one leader zone is measured on real hosts. */
  public static final String ONE_PLACE =
      "With real hosts, the leader runs inside this command, so an outage of its zone is not"
          + " measured. To measure other leader zones, run this command in each zone.";

  /** Warns that the measured effect of a zone outage excludes leader failover. */
  public static final String NEW_LEADER =
      "If the leader's zone fails, writes wait until you start a leader in another zone.";

  /** The name of the setting that says whether the zones are real. */
  public static final String ZONES = "zones";

  private static final String EMULATED = "emulated";
  private static final String LEADER = "leaderZone";
  private static final String ALIKE = "alikeZones";
  private static final String DOWN = "downZone";
  private static final String FOLLOWERS = "followerZones";
  private static final String ROUND_TRIP_NS = "emulatedRoundTripNs";
  private static final String SPARE_NS = "emulatedSpareRoundTripNs";
  private static final String FULLEST = "fullestZone";
  private static final String FULLEST_REPLICAS = "fullestZoneReplicas";

  /** The names of the settings in which points of the same work in zones differ. */
  static final List<String> AXES =
      List.of(LEADER, ALIKE, DOWN, FOLLOWERS, ROUND_TRIP_NS, SPARE_NS, FULLEST, FULLEST_REPLICAS);

  /** Returns the zones of a point; empty if it has none. */
  public static Optional<Zoning> of(Point point) {
    Map<String, Object> values = point.params().values();
    if (values.get(LEADER) instanceof String leader
        && values.get(FOLLOWERS) instanceof String followers
        && values.get(FULLEST) instanceof String fullest
        && values.get(FULLEST_REPLICAS) instanceof Long replicas) {
      return Optional.of(
          new Zoning(
              EMULATED.equals(values.get(ZONES)),
              leader,
              values.get(ALIKE) instanceof String alike ? alike : null,
              values.get(DOWN) instanceof String down ? down : null,
              followers,
              values.get(ROUND_TRIP_NS) instanceof Long ns ? ns : null,
              values.get(SPARE_NS) instanceof Long ns ? ns : null,
              fullest,
              Math.toIntExact(replicas)));
    }
    return Optional.empty();
  }

  /**
   * Returns a point without the parameters that depend on the leader's zone or on a zone outage.
   */
  public static Point anywhere(Point point) {
    return point.with(point.params().without(AXES));
  }

  /** Returns why a lost zone stops a log, as the end of a sentence; empty if none does. */
  public Optional<String> stop(int n, int w) {
    int left = n - fullestReplicas;
    return left >= w
        ? Optional.empty()
        : Optional.of(
            "writes stop if that zone is %s: that leaves %s of %s replicas, and W is %s."
                .formatted(fullest, left, n, w));
  }

  /** Returns a sentence if one zone can hold all W copies of a record; else empty. */
  public Optional<String> risk(int w) {
    return w > fullestReplicas
        ? Optional.empty()
        : Optional.of(
            "All copies of an acknowledged record can be in one zone, because W is %s and %s holds %s; no leader can start while that zone is down."
                .formatted(w, fullest, Quantities.count(fullestReplicas, "replica")));
  }

  /** Returns the components as settings of a point. */
  public Map<String, Object> parameters() {
    Map<String, Object> parameters = new LinkedHashMap<>();
    parameters.put(ZONES, emulated ? EMULATED : "real");
    parameters.put(LEADER, leader);
    parameters.put(ALIKE, alike);
    parameters.put(DOWN, down);
    parameters.put(FOLLOWERS, followers);
    parameters.put(ROUND_TRIP_NS, roundTripNs);
    parameters.put(SPARE_NS, spareRoundTripNs);
    parameters.put(FULLEST, fullest);
    parameters.put(FULLEST_REPLICAS, fullestReplicas);
    parameters.values().removeIf(value -> value == null);
    return parameters;
  }

  /** Returns the leader's zone and those that are alike, such as {@code a or b}. */
  public String places() {
    return alike == null ? leader : leader + " or " + alike;
  }

  /** Returns a phrase such as {@code leader in a, b down}. */
  public String words() {
    return "leader in " + leader + (down == null ? "" : ", " + down + " down");
  }

  /** Returns what tells it from the same zones on another network, in brackets; usually empty. */
  public String networkAmong(List<Zoning> all) {
    List<Zoning> namesakes =
        all.stream()
            .filter(it -> it.words().equals(words()) && !it.followers.equals(followers))
            .toList();
    if (namesakes.isEmpty()) {
      return "";
    }
    boolean byTime =
        roundTripNs != null
            && namesakes.stream().noneMatch(it -> roundTripNs.equals(it.roundTripNs));
    return " (" + (byTime ? Quantities.exactTime(roundTripNs) : followers) + ")";
  }

  /** Like {@link #networkAmong(List)}, for a point that may have no zones. */
  public static String networkAmong(Point point, List<Point> all) {
    return of(point)
        .map(it -> it.networkAmong(all.stream().flatMap(other -> of(other).stream()).toList()))
        .orElse("");
  }
}
