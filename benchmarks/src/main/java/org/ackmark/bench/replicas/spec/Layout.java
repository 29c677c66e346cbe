package org.ackmark.bench.replicas.spec;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ackmark.results.model.Zoning;

/**
 * The placement of replicas in availability zones for one measurement, including the leader's zone
 * and any failed zone. A layout is passed to a child JVM on the command line, which can corrupt
 * some zone names. The layout therefore identifies zones by index. Immutable.
 *
 * @param zones the names of the zones
 * @param seats the location of each replica, ordered by replica number, starting with the leader
 * @param down the failed zone, whose replicas receive no messages after the log has been opened;
 *     null if no zone fails
 * @param emulated whether the network between the zones is emulated
 * @param alike the other zones in which the leader could be placed with the same result
 */
public record Layout(
    List<String> zones, List<Seat> seats, Integer down, boolean emulated, List<Integer> alike) {
  private static final int LABEL_HASH_MASK = 0xffff;

  /**
   * The place of a replica.
   *
   * @param route the route from the leader; null for the leader, and for an unmeasured real route
   */
  public record Seat(int zone, Route route) {}

  public Layout {
    zones = List.copyOf(zones);
    seats = List.copyOf(seats);
    alike = List.copyOf(alike);
  }

  /** Returns the layout with the leader in a zone, while all zones are up. */
  static Layout of(Zones zones, String leader) {
    List<String> names = zones.names();
    List<String> followers = new ArrayList<>(zones.ofReplicas());
    followers.remove(leader);
    List<Seat> seats = new ArrayList<>(List.of(new Seat(names.indexOf(leader), null)));
    followers.forEach(zone -> seats.add(new Seat(names.indexOf(zone), zones.route(leader, zone))));
    return new Layout(names, seats, null, zones.emulated(), List.of());
  }

  Layout without(String zone) {
    return new Layout(zones, seats, zones.indexOf(zone), emulated, List.of());
  }

  Layout alsoFor(String zone) {
    List<Integer> more = new ArrayList<>(alike);
    more.add(zones.indexOf(zone));
    return new Layout(zones, seats, down, emulated, more);
  }

  String leader() {
    return zones.get(seats.getFirst().zone);
  }

  public boolean reaches(Seat seat) {
    return down == null || down != seat.zone;
  }

  private int replicasIn(int zone) {
    return (int) seats.stream().filter(seat -> seat.zone == zone).count();
  }

  /** Returns the round trip to the W-th nearest replica that is up; empty if one is not known. */
  OptionalLong roundTripNs(int w) {
    List<Seat> followers = seats.stream().skip(1).filter(this::reaches).toList();
    if (followers.stream().anyMatch(seat -> seat.route == null)) {
      return OptionalLong.empty();
    }
    return w == 1
        ? OptionalLong.of(0)
        : followers.stream()
            .mapToLong(seat -> seat.route.roundTripNs())
            .sorted()
            .skip(w - 2L)
            .findFirst();
  }

  /** Returns the longest emulated round trip, with its jitter; 0 for real hosts. */
  public long longestNs() {
    return seats.stream()
        .skip(1)
        .filter(_ -> emulated)
        .mapToLong(seat -> seat.route.roundTripNs() + seat.route.jitterNs())
        .max()
        .orElse(0);
  }

  /** Returns a text that is the same for two layouts if only the names of their zones differ. */
  String shape() {
    return seats.stream()
        .skip(1)
        .filter(this::reaches)
        .collect(Collectors.groupingBy(Seat::zone))
        .values()
        .stream()
        .map(inZone -> inZone.size() + " at " + inZone.getFirst().route)
        .sorted()
        .collect(Collectors.joining(", "));
  }

  /** Returns a part for file names, such as {@code -emulated-3fa2-leader-a-without-b}. */
  String label() {
    String network =
        emulated
            ? String.format(Locale.ROOT, "-emulated-%04x", links().hashCode() & LABEL_HASH_MASK)
            : "";
    return network
        + "-leader-"
        + word(seats.getFirst().zone)
        + (down == null ? "" : "-without-" + word(down));
  }

  private String word(int zone) {
    boolean plain = zones.stream().allMatch(name -> name.matches("[a-z0-9][a-z0-9-]{0,19}"));
    return plain ? zones.get(zone) : "zone" + (zone + 1);
  }

  /** Returns the zone of each follower, with its route if that is emulated. */
  private String links() {
    return seats.stream()
        .skip(1)
        .map(seat -> zones.get(seat.zone) + (emulated ? " " + seat.route : ""))
        .collect(Collectors.joining("; "));
  }

  /** Returns the layout as results store it, for a log that W replicas acknowledge. */
  public Zoning zoning(int w) {
    int fullest =
        IntStream.range(0, zones.size())
            .boxed()
            .max(Comparator.comparingInt(this::replicasIn))
            .orElseThrow();
    OptionalLong spareNs = roundTripNs(w + 1);
    return new Zoning(
        emulated,
        leader(),
        alike.isEmpty() ? null : alike.stream().map(zones::get).collect(Collectors.joining(" or ")),
        down == null ? null : zones.get(down),
        links(),
        emulated ? roundTripNs(w).orElseThrow() : null,
        emulated && spareNs.isPresent() ? spareNs.getAsLong() : null,
        zones.get(fullest),
        replicasIn(fullest));
  }
}
