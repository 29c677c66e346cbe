package org.ackmark.bench.profile;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.replicas.spec.Layouts;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.replicas.spec.Zones;

/**
 * The workload keys in a benchmark profile that assign replicas to availability zones. Immutable.
 *
 * @param networks the alternatives; empty without zones
 * @param leaders the zones in which to place the leader. A network that has none of them tries each
 *     of its own
 * @param outages whether to take additional measurements while one zone is down
 */
record ZoneKeys(List<Zones> networks, List<String> leaders, boolean outages) {
  private static final Rule<Boolean> FAILURES =
      Rule.choice(List.of(false, true), zone -> zone ? "zone" : "none");

  static ZoneKeys read(Fields fields) {
    List<Zones> networks =
        fields.node("zones").stream()
            .flatMap(node -> Fields.items("zones", node).stream())
            .flatMap(item -> Zones.readAll(item).stream())
            .distinct()
            .toList();
    if (networks.isEmpty()) {
      String why = "has no effect without 'zones', such as three-zones";
      fields.refuseIfGiven("leader", why);
      fields.refuseIfGiven("failures", why);
    }
    List<String> leaders =
        fields.many("leader", text -> Zones.named(networks, text), List.of()).stream()
            .flatMap(List::stream)
            .distinct()
            .toList();
    return new ZoneKeys(networks, leaders, fields.one("failures", FAILURES, false));
  }

  /** Returns where the replicas run unless the workload says it. */
  Placement placement() {
    return networks.isEmpty() ? Placement.DEFAULT : networks.getFirst().placement();
  }

  /**
   * Returns the replication in each layout that is to be measured; itself without zones.
   *
   * @param sizes the N of all quorums. Networks of different sizes each get those that fit them
   */
  List<Replication> of(Replication plain, List<Integer> sizes) {
    if (networks.isEmpty()) {
      return List.of(plain);
    }
    int n = plain.quorum().n();
    boolean fitsOne = networks.stream().anyMatch(it -> it.replicas() == n);
    return networks.stream()
        .filter(it -> !fitsOne || it.replicas() == n || !sizes.contains(it.replicas()))
        .flatMap(
            zones -> places(zones).map(leader -> new Layouts(zones, n, plain.quorum().w(), leader)))
        .flatMap(layouts -> (outages ? layouts.all() : layouts.leaders()).stream())
        .distinct()
        .map(plain::in)
        .toList();
  }

  private Stream<Optional<String>> places(Zones zones) {
    List<String> own = leaders.stream().filter(zones.names()::contains).toList();
    return own.isEmpty() ? Stream.of(Optional.empty()) : own.stream().map(Optional::of);
  }
}
