package org.ackmark.bench.profile;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.input.Fields;
import org.ackmark.bench.input.Rule;
import org.ackmark.bench.replicas.spec.Layouts;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.replicas.spec.Zones;

/**
 * The workload keys in a benchmark profile that assign replicas to availability zones. Immutable.
 *
 * @param leader the zone in which to place the leader; empty to try every zone
 * @param outages whether to take additional measurements while one zone is down
 */
record ZoneKeys(Optional<Zones> zones, Optional<String> leader, boolean outages) {
  private static final Rule<Boolean> FAILURES =
      Rule.choice(List.of(false, true), zone -> zone ? "zone" : "none");

  static ZoneKeys read(Fields fields) {
    Optional<Zones> zones = fields.node("zones").map(Zones::read);
    if (zones.isEmpty()) {
      String why = "has no effect without 'zones', such as three-zones";
      fields.refuseIfGiven("leader", why);
      fields.refuseIfGiven("failures", why);
    }
    return new ZoneKeys(
        zones,
        zones.map(known -> fields.one("leader", known::named, null)),
        fields.one("failures", FAILURES, false));
  }

  /** Returns where the replicas run unless the workload says it. */
  Placement placement() {
    return zones.map(Zones::placement).orElse(Placement.ONE_PROCESS);
  }

  /** Returns the replication in each layout that is to be measured; itself without zones. */
  List<Replication> of(Replication plain) {
    if (zones.isEmpty()) {
      return List.of(plain);
    }
    Layouts layouts = new Layouts(zones.get(), plain.quorum().n(), plain.quorum().w(), leader);
    return (outages ? layouts.all() : layouts.leaders()).stream().map(plain::in).toList();
  }
}
