package org.ackmark.bench.systems;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.ackmark.bench.machine.probe.PacedCommits;
import org.ackmark.results.model.Latency;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;

/** Words the values that {@code ackmark check} judged, in the units of the requirement. Pure. */
record JudgedValues(MeasuredWrites carried, DurabilitySetting setting, DiskRequirement need) {

  String words() {
    boolean ofCommits = need.ratePerSecond().isPresent() || (need.empty() && setting.waits());
    boolean ofSyncs = need.syncsPerSecond().isPresent() || (need.empty() && !setting.waits());
    return Phrases.joined(
        "; ",
        ofSyncs ? syncs() : null,
        ofCommits ? commits() : null,
        need.slo().isPresent() || need.empty() ? times() : null);
  }

  private String syncs() {
    double rate = carried.alone().opsPerSecond();
    long required = need.syncsPerSecond().orElse(0);
    if (rate < required) {
      return "%s syncs a second, below the %s that are required"
          .formatted(Quantities.rate(rate), required);
    }
    return Quantities.rate(rate)
        + " syncs a second"
        + need.published()
            .map(StorageSystem.Requirement::heavySyncsPerSecond)
            .map(heavy ->
                ", %s the %s that are advised for a heavy load"
                    .formatted(rate >= heavy ? "above" : "below", heavy))
            .orElse("");
  }

  private String commits() {
    Optional<PacedCommits.Result> paced = carried.atRate(need);
    double fullSpeed = carried.perSecond(setting);
    if (paced.isPresent() && paced.get().keptUp() && carried.groupSize() > 1) {
      return "that it keeps up with %s commits/s, in groups of %s"
          .formatted(
              Quantities.rate(paced.get().offeredPerSecond()),
              String.format(Locale.ROOT, "%.1f", paced.get().commitsPerGroup()));
    }
    if (paced.isPresent() && !paced.get().keptUp()) {
      return "only " + Quantities.rate(paced.get().commitsPerSecond()) + " commits/s";
    }
    boolean grouped = fullSpeed * setting.syncs() > carried.alone().opsPerSecond();
    return Quantities.rate(fullSpeed)
        + (setting.waits() ? " commits/s" : " synced commits/s")
        + (carried.groupSize() > 1 && grouped ? " in groups of " + carried.groupSize() : "")
        + (setting.syncs() > 1 ? ", with " + setting.syncs() + " syncs each" : "");
  }

  private String times() {
    Latency times = carried.bounded(setting, need);
    String values =
        need.slo().map(Slo::statistics).orElse(List.of(Slo.Statistic.P50)).stream()
            .map(it ->
                it.of(times) == null
                    ? "too few values for a " + it.label()
                    : it.label() + " " + Quantities.time(it.of(times)))
            .collect(Collectors.joining(", "));
    String lone =
        setting.syncs() == 1
            ? " for a write and its sync"
            : " for the " + setting.syncs() + " writes and syncs of a commit";
    return values
        + carried
            .timed(need)
            .map(it -> " for a commit at " + Quantities.rate(it.offeredPerSecond()) + "/s")
            .orElse(lone);
  }
}
