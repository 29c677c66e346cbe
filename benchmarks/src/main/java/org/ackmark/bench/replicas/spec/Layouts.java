package org.ackmark.bench.replicas.spec;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Selects the scenarios to measure for a log that is replicated across availability zones. A
 * scenario (a {@link Layout}) specifies the leader's zone and, optionally, a zone that is down.
 * With a write quorum of W, a commit waits for the W-th nearest replica. The scenarios are
 * therefore ranked by the round-trip time from the leader to that replica. Has no side effects.
 */
public final class Layouts {
  private final Zones zones;
  private final int w;
  private final List<String> places;

  /**
   * Creates a selector for {@code n} replicas. If there are more real hosts, the first are used.
   *
   * @param leader the only zone to try for the leader; empty for each
   * @throws IllegalArgumentException if the zones or the leader do not fit; its message continues a
   *     sentence that ends with "has"
   */
  public Layouts(Zones all, int n, int w, Optional<String> leader) {
    if (all.emulated() ? n != all.replicas() : n > all.replicas() || n < 2) {
      throw new IllegalArgumentException(
          "n=%s, but the zones hold %s replicas".formatted(n, all.replicas()));
    }
    this.zones = all.first(n);
    this.w = w;
    List<String> possible = zones.emulated() ? zones.names() : zones.names().subList(0, 1);
    if (leader.isPresent() && !possible.contains(leader.get())) {
      throw new IllegalArgumentException(
          "a leader in the wrong zone: the leader always runs on this machine, which is in zone '%s'; run this command on a machine in zone '%s'"
              .formatted(possible.getFirst(), leader.get()));
    }
    this.places = leader.map(List::of).orElse(possible);
  }

  /** Returns a layout per leader zone, shortest round trip first. Equivalent zones are merged. */
  public List<Layout> leaders() {
    Map<String, Layout> byShape = new LinkedHashMap<>();
    for (String zone : places) {
      byShape.merge(
          Layout.of(zones, zone).shape() + " beside " + zones.replicasIn(zone),
          Layout.of(zones, zone),
          (first, _) -> first.alsoFor(zone));
    }
    return byShape.values().stream().sorted(nearestFirst()).toList();
  }

  /**
   * Returns the zone outages to measure for the best leader zone; empty if a zone failure can stop
   * the log. Normally this is only the outage with the longest round trip. If bandwidths differ,
   * the other outages precede it. If round trips are unknown, all outages are returned.
   */
  public List<Layout> outages() {
    if (!survivesEachZone()) {
      return List.of();
    }
    String leader = leaders().getFirst().leader();
    List<Layout> each = zones.names().stream().flatMap(down -> without(down, leader)).toList();
    if (each.stream().anyMatch(layout -> layout.roundTripNs(w).isEmpty())) {
      return each;
    }
    Optional<Layout> farthest = each.stream().max(nearestFirst());
    List<Layout> outages = new ArrayList<>(bandwidthsDiffer(each) ? each : List.of());
    farthest.ifPresent(outages::remove);
    farthest.ifPresent(outages::add);
    return List.copyOf(outages);
  }

  /** Under load, a narrow link can cost more than a long one. */
  private static boolean bandwidthsDiffer(List<Layout> layouts) {
    return layouts.stream()
            .flatMap(layout -> layout.seats().stream().skip(1).filter(layout::reaches))
            .map(seat -> seat.route().bytesPerSecond())
            .distinct()
            .count()
        > 1;
  }

  /** Returns the places of the leader, and then the outages. */
  public List<Layout> all() {
    return Stream.concat(leaders().stream(), outages().stream()).toList();
  }

  /** Returns whether W replicas are left, whichever zone is down. */
  private boolean survivesEachZone() {
    return zones.names().stream().allMatch(zone -> zones.replicas() - zones.replicasIn(zone) >= w);
  }

  /**
   * A new leader needs replies from N − W + 1 replicas, which is impossible if W were in the failed
   * zone. With real hosts, no measuring process runs in the new leader's zone.
   */
  private Stream<Layout> without(String down, String leader) {
    if (!down.equals(leader)) {
      return Stream.of(Layout.of(zones, leader).without(down));
    }
    return zones.names().stream()
        .filter(zone -> !zone.equals(down) && zones.emulated() && zones.replicasIn(down) < w)
        .map(zone -> Layout.of(zones, zone).without(down))
        .min(nearestFirst())
        .stream();
  }

  /** Orders by round trip; ties go to the layout with the nearer spare replica. */
  private Comparator<Layout> nearestFirst() {
    return Comparator.comparingLong((Layout layout) -> layout.roundTripNs(w).orElse(0))
        .thenComparingLong(layout -> layout.roundTripNs(w + 1).orElse(Long.MAX_VALUE));
  }
}
