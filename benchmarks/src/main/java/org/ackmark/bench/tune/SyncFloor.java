package org.ackmark.bench.tune;

import java.util.List;
import java.util.Optional;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.wal.Level;

/**
 * A lower bound on durable commit latency, derived from the disk's raw write-and-sync latency.
 * Immutable.
 *
 * @param syncNs the time needed for a write of the smallest size, followed by a sync
 * @param serial whether a new sync has to wait until a running sync has finished
 */
record SyncFloor(double syncNs, boolean serial) {
  /** A floor within this factor of a limit may be noise, so the loads decide. */
  private static final double MARGIN = 1.1;

  /** Returns whether each setting is known to wait for a sync of the measured disk. */
  static boolean appliesTo(Candidates candidates) {
    Requirement asked = candidates.space().requirement();
    return asked.replicas().filter(on -> on.placement() == Placement.HOSTS).isEmpty()
        && candidates.tried().stream()
            .allMatch(each ->
                !each.isForeign()
                    && each.log().shards() == 1
                    && each.log().level() == Level.SYNCED);
  }

  /** Returns a floor that lies below both. */
  SyncFloor lowest(SyncFloor other) {
    return new SyncFloor(Math.min(syncNs, other.syncNs), serial && other.serial);
  }

  /** Returns a bound that no setting can meet; empty if only loads can tell. */
  Optional<Slo.Term> ruledOut(Requirement asked) {
    return asked.terms().filter(term -> leastNs(term, asked) > MARGIN * term.limitNs()).findFirst();
  }

  private double leastNs(Slo.Term term, Requirement asked) {
    if (!serial || asked.ratePerSecond().isEmpty()) {
      return syncNs;
    }
    // Syncs begin at least syncNs apart. At best one begins just as a commit arrives, and the
    // other commits of its group have arrived evenly since the sync before it began.
    double gapNs = 1e9 / asked.ratePerSecond().getAsLong();
    return syncNs + Math.max(0, term.statistic().share() * syncNs - gapNs);
  }

  /** Returns why a setting is ruled out, worded to follow a colon. */
  String reason() {
    return "waits for a sync, which alone takes " + Quantities.time(syncNs);
  }

  /** Says why the requirement can't be met, and what could meet it. It must be ruled out. */
  List<String> notes(Requirement asked) {
    Slo.Term term = ruledOut(asked).orElseThrow();
    double leastNs = leastNs(term, asked);
    String waits =
        leastNs > syncNs
            ? "At this rate a commit waits for the sync in progress and then for its own"
            : "Each commit waits for a sync";
    return List.of(
        "This disk is too slow for %s, so no load test was run. %s: the %s is at least %s."
            .formatted(term, waits, term.statistic().label(), Quantities.time(leastNs)),
        "Try a latency limit well above %s, %s, or a disk that syncs in less than %s."
            .formatted(
                Quantities.time(leastNs),
                asked.replicas().isPresent()
                    ? "unsynced replicas (--quorum '3 of 4' --failures one)"
                    : "a setting that allows data loss (such as --lose 100ms)",
                Quantities.time(term.limitNs() * syncNs / leastNs)));
  }
}
