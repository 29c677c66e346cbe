package org.ackmark.results.judge.baseline;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.ackmark.results.judge.compare.SetupChange;
import org.ackmark.results.judge.compare.SetupChange.Part;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.store.StoredRun;

/**
 * Decides which baseline a run continues if its machine and profile have none. Stored runs hold no
 * host name, so a changed machine can't be told from a similar second one. The run continues the
 * most similar baseline with its model of CPU, and the gate names every difference. Immutable.
 *
 * @param changed the parts in which the run differs from the baseline's last run
 */
record Succession(StoredRun run, Baseline baseline, Set<Part> changed) {
  private static final Comparator<Succession> NEAREST_FIRST =
      Comparator.comparing(Succession::otherMachine)
          .thenComparing(Succession::otherBenchmarks)
          .thenComparing(each -> each.changed.contains(Part.CPU))
          .thenComparing(each -> each.changed.contains(Part.DISK))
          .thenComparing(each -> each.changed.contains(Part.PROFILE))
          .thenComparing(each -> each.changed.contains(Part.FOLLOWERS))
          .thenComparing(each -> each.changed.contains(Part.SETTINGS))
          .thenComparing(Succession::otherMethod)
          .thenComparing(each -> each.changed.contains(Part.JDK))
          .thenComparing(each -> each.changed.contains(Part.KERNEL))
          .thenComparing(each -> each.baseline.last(), Comparator.reverseOrder());

  static Optional<Succession> nearest(StoredRun run, List<Baseline> baselines) {
    return baselines.stream().map(baseline -> of(run, baseline)).min(NEAREST_FIRST);
  }

  static Succession of(StoredRun run, Baseline baseline) {
    List<SetupChange> changes = SetupChange.between(baseline.runs().getLast(), run);
    return new Succession(
        run, baseline, changes.stream().map(SetupChange::part).collect(Collectors.toSet()));
  }

  /** Returns the baseline, unless there is an obstacle. */
  Optional<Baseline> continued() {
    return obstacle().isEmpty() ? Optional.of(baseline) : Optional.empty();
  }

  /** Returns why the run starts a new series; empty if it continues the baseline. */
  Optional<String> obstacle() {
    if (otherMachine()) {
      return Optional.of(
          "another machine starts a new series: %s from %s"
              .formatted(
                  changed.contains(Part.DISK) ? "both CPU and disk differ" : "the CPU differs",
                  baseline.runs().getLast().environment().cpu().model()));
    }
    if (otherBenchmarks()) {
      return Optional.of(
          "a new profile starts a new series: it has no benchmark in common with profile "
              + baseline.profileHash());
    }
    return otherMethod()
        ? Optional.of(
            "a new method version starts a new series: this run has version %s, the stored runs have %s"
                .formatted(run.run().methodVersion(), baseline.methodVersion()))
        : Optional.empty();
  }

  private boolean otherMachine() {
    return otherCpuModel() || (changed.contains(Part.CPU) && changed.contains(Part.DISK));
  }

  private boolean otherCpuModel() {
    return !Objects.equals(
        run.environment().cpu().model(), baseline.runs().getLast().environment().cpu().model());
  }

  /** Returns whether the run and the baseline are those of one job on a pool of runners. */
  boolean isOtherCpuOfPool() {
    return otherCpuModel() && !changed.contains(Part.DISK) && !otherBenchmarks() && !otherMethod();
  }

  private boolean otherBenchmarks() {
    Set<Point> own =
        run.observations().stream().map(Observation::point).collect(Collectors.toSet());
    return changed.contains(Part.PROFILE)
        && Renaming.of(baseline.runs().getLast(), run).run().observations().stream()
            .noneMatch(o -> own.contains(o.point()));
  }

  private boolean otherMethod() {
    return run.run().methodVersion() != baseline.methodVersion();
  }
}
