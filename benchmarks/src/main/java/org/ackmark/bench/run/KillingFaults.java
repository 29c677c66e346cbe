package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.replicas.spec.Fault;

/**
 * Adjusts a built-in benchmark profile when the user injects a fault that kills a replica process.
 * Such a fault makes every measurement expensive: the JVMs can't be reused and must be warmed up
 * again, and the replica needs time to restart. The adjusted profile therefore takes one longer
 * measurement of each configuration instead of many short measurements.
 */
final class KillingFaults {
  private static final long LEAST_NS = 1_000_000_000;

  private KillingFaults() {}

  /** Returns whether the fault of a point kills a replica. */
  static boolean hit(Point point) {
    return point
        .log()
        .replication()
        .filter(on -> on.fault() == Fault.DOWN || on.fault() == Fault.BACK)
        .isPresent();
  }

  /** Reads a profile with such defaults, if they apply. The user's overrides replace them. */
  static Profile read(String name, List<Change> overrides, List<String> variants) {
    Profile asked = ProfileReader.read(name, overrides, variants);
    if (!ProfileReader.embedded().contains(name)
        || asked.keptWarmUpNs() + asked.rehearsalNs() == 0
        || asked.points().stream().noneMatch(KillingFaults::hit)) {
      return asked;
    }
    List<Change> all = new ArrayList<>(List.of(Change.of(name, "blocks", "1")));
    if (ProfileReader.read(name).limits().timeNs() < LEAST_NS) {
      all.add(Change.of(name, "observation.time", "1s"));
    }
    all.addAll(overrides);
    return ProfileReader.read(name, all, variants);
  }
}
