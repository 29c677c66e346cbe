package org.ackmark.bench.run;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.profile.Benchmark;
import org.ackmark.bench.profile.Change;
import org.ackmark.bench.profile.IdleChanges;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.stats.SequentialMean;

/** Says before a run where it will not measure what its options or its profile suggest. */
record PlanNotes(RunPlan plan) {
  private static final int MIN_BLOCKS_FOR_INTERVAL = 3;
  private static final int MAX_NAMED = 3;

  /** Returns a sentence for each part of the profile that is left out. */
  List<String> all() {
    List<String> notes = new ArrayList<>(plan.profile().notes());
    plan.reuse()
        .needs()
        .words(plan.reuse().heap(), Math.max(plan.arms().size(), plan.reuse().liveJvms()))
        .ifPresent(notes::add);
    plan.profile().points().stream()
        .flatMap(point -> point.log().missing().stream())
        .distinct()
        .forEach(why -> notes.add("skipped: " + why));
    missedSyncs().ifPresent(notes::add);
    if (plan.deadlineNs() > 0 && plan.profile().blocks() < MIN_BLOCKS_FOR_INTERVAL) {
      notes.add(
          "these are too few blocks for confidence intervals; give more --time, or add -p blocks=3"
              + " for shorter measurements");
    }
    // A block in kept JVMs takes about half the time.
    long verdictNs =
        SequentialMean.MIN_VALUES * plan.blockNs() * (1 + plan.question().blocksPerJvm()) / 2;
    if (plan.question().isSequential() && plan.question().timeLimitNs() < verdictNs) {
      notes.add(
          "--time may be too short: a verdict takes about "
              + Quantities.duration(verdictNs)
              + " or more");
    }
    if (!plan.arms().isEmpty() && (plan.profile().rehearsalNs() > 0 || plan.paysWriteBack())) {
      notes.add("compared builds are interleaved, so their throughput may not be sustainable");
    }
    if (plan.profile().rehearsalNs() > 0 && plan.reuse().rehearsalNs() == 0) {
      notes.add(
          "observation.rehearsal has no effect, because these builds or replicas can't keep their"
              + " JVMs; each measurement warms up by itself");
    }
    if (!plan.profile().openLoadPercents().isEmpty() && plan.rivals().isEmpty()) {
      notes.add(
          "the open-loop test is skipped: its target rate depends on a third-party log's"
              + " throughput, and this run measures no third-party log");
    }
    return notes;
  }

  /** Returns what a reader must know about the logs of the compared builds. */
  List<String> onBuilds() {
    if (plan.arms().stream().anyMatch(arm -> arm.against() != null) && !plan.foreign().isEmpty()) {
      return List.of("builds of Ackmark are compared; each plugin is the same in all arms");
    }
    return plan.builds().map(it -> it.notes(plan.profile().logs())).orElse(List.of());
  }

  /** Returns the options among these changes that have no effect, each with the reason. */
  Map<String, String> idle(List<Change> changes) {
    List<LogSpec> logs = plan.profile().points().stream().map(Point::log).toList();
    List<Benchmark> benchmarks = plan.profile().points().stream().map(Point::benchmark).toList();
    Map<String, String> reasons = new IdleChanges(changes, logs, benchmarks).reasons();
    changes.stream()
        .filter(it ->
            it.key().equals("powerCuts")
                && plan.profile().powerCutsNs() > 0
                && !plan.arms().isEmpty())
        .forEach(it -> reasons.put(it.typed(), "a run of several builds simulates no power cuts"));
    changes.stream()
        .filter(it ->
            it.key().equals("observation.keptWarmUp")
                && plan.reuse().replicatedWarmUpNs() == 0
                && (plan.profile().rehearsalNs() > 0 || !plan.arms().isEmpty()))
        .forEach(it -> reasons.put(it.typed(), "a rehearsal or a second build sets the warm-up"));
    return reasons;
  }

  private Optional<String> missedSyncs() {
    Profile profile = plan.profile();
    long windowNs =
        profile.points().stream()
            .mapToLong(it -> WindowLength.SHORT.of(profile, it).timeNs())
            .max()
            .orElse(0);
    List<String> logs =
        profile.points().stream()
            .map(Point::log)
            .filter(it -> it.defersSyncs() && it.options().orElseThrow().intervalNs() > windowNs)
            .map(LogSpec::name)
            .distinct()
            .toList();
    return logs.isEmpty() || !profile.showsResults()
        ? Optional.empty()
        : Optional.of(
            "the async.interval of %s is longer than a measurement (%s), which misses the periodic sync; raise it with -p observation.time"
                .formatted(Phrases.first(MAX_NAMED, ", ", logs), Quantities.exactTime(windowNs)));
  }
}
