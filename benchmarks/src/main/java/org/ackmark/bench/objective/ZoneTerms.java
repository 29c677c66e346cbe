package org.ackmark.bench.objective;

import java.util.Optional;
import org.ackmark.bench.replicas.spec.Layouts;
import org.ackmark.bench.replicas.spec.Zones;

/**
 * The availability zones in which the user wants replicas placed. Immutable.
 *
 * @param leader the only zone to try for the leader; empty to try every zone
 */
public record ZoneTerms(Zones zones, Optional<String> leader) {
  Layouts layouts(int n, int w) {
    return new Layouts(zones, n, w, leader);
  }

  /** Describes the zones, to follow "in". */
  String inWords() {
    return (zones.emulated() ? "the emulated zones " : "the zones ")
        + String.join(", ", zones.names());
  }
}
