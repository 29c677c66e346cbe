package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhRun;
import org.ackmark.results.store.jmh.JmhSettings;

/**
 * Reduces runs that were made at different times to samples. For a verdict, each run contributes
 * one value, its median, so that the usual variation between runs counts as noise. Otherwise their
 * blocks are shown. Not thread-safe.
 */
final class RunSamples implements UnpairedSamples {
  private final RunValues base;
  private final RunValues candidate;
  private final List<StoredRun> both;
  private final Contrast contrast;
  private final Margins margins;
  private final String broken; // why a candidate failed as a whole; null if none did

  RunSamples(List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    this.base = new RunValues("base", base);
    this.candidate = new RunValues("candidate", candidate);
    this.both = Stream.concat(base.stream(), candidate.stream()).toList();
    this.contrast =
        new Contrast(candidate.getFirst().run(), this.candidate.coverage(), this.base.coverage());
    this.margins = margins;
    this.broken =
        candidate.stream()
            .map(StoredRun::failedAsAWhole)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
  }

  Contrast contrast() {
    return contrast;
  }

  @Override
  public Assembly assembly() {
    return Assembly.of(base, candidate);
  }

  @Override
  public Design design() {
    return Design.SESSIONS;
  }

  @Override
  public String obstacle(boolean acrossEnvironments) {
    List<String> always = Obstacles.methodAndProfile(both);
    return Obstacles.sentence(
        acrossEnvironments
            ? Stream.of(always)
            : Stream.of(always, Obstacles.sessions(base.stored(), both), unmeasured()));
  }

  /** Returns what rules out a verdict even where machine and profile may differ; else null. */
  String obstacleInSeries() {
    return Obstacles.sentence(
        Stream.of(Obstacles.methodAndProfile(candidate.stored()), unmeasured()));
  }

  private List<String> unmeasured() {
    List<String> reasons = new ArrayList<>();
    both.stream()
        .filter(r -> r.run().status() == RunStatus.INTERRUPTED)
        .forEach(r -> reasons.add("run " + r.run().id() + " was interrupted"));
    if (contrast.points().stream().noneMatch(this::held)) {
      boolean disjoint = contrast.points().stream().noneMatch(this::observedByBoth);
      reasons.add(
          disjoint
              ? "base and candidate have no benchmark in common"
              : "no benchmark has valid results for both base and candidate");
    }
    return reasons;
  }

  private boolean observedByBoth(Point point) {
    return base.coverage().points().contains(point)
        && candidate.coverage().points().contains(point);
  }

  private boolean held(Point point) {
    Metric metric = contrast.run().primaryMetric(point);
    return base.has(point, metric) && candidate.has(point, metric);
  }

  @Override
  public List<LogEffect> effects(boolean primaries, boolean forVerdict) {
    return contrast.effects(
        primaries,
        (point, metric) -> forVerdict ? byRun(point, metric, base) : byBlock(point, metric));
  }

  LogEffect byRun(Point point, Metric metric, RunValues reference) {
    double[] before = reference.sessions(point, metric);
    double[] after = candidate.sessions(point, metric);
    return before.length < UnpairedComparison.MIN_RUNS || after.length == 0
        ? unknown(point, metric, before, after)
        : estimated(effect(point, metric), before, after, Estimate.ofRuns(before, after));
  }

  private LogEffect byBlock(Point point, Metric metric) {
    double[] before = base.blocks(point, metric);
    double[] after = candidate.blocks(point, metric);
    return before.length == 0 || after.length == 0
        ? unknown(point, metric, before, after)
        : estimated(effect(point, metric), before, after, Estimate.ofBlocks(before, after));
  }

  private static LogEffect estimated(
      LogEffect effect, double[] before, double[] after, Estimate estimate) {
    int count = Math.min(before.length, after.length);
    return effect.estimated(
        Math.exp(Spread.median(before)), Math.exp(Spread.median(after)), count, estimate);
  }

  /** Returns an effect for which there are too few values. */
  LogEffect unknown(Point point, Metric metric, double[] before, double[] after) {
    return effect(point, metric).unknown(before, after, missing(point, metric, before, after));
  }

  /** Returns an effect with its margin and its gaps, before it is estimated. */
  LogEffect effect(Point point, Metric metric) {
    return LogEffect.of(point, metric, margins.of(point, metric), gaps(point, metric));
  }

  private Gaps gaps(Point point, Metric metric) {
    Coverage coverage = candidate.coverage();
    String lacking = coverage.lacking(point);
    Gaps ran = new Gaps(lacking != null ? lacking : broken, coverage.disturbed(point));
    // The slowest blocks are the ones with too few values for a percentile.
    int valid = candidate.validBlocks(point);
    int lost = valid - candidate.blocks(point, metric).length;
    return lost == 0 || lost == valid ? ran : ran.lacking(metric, lost, valid);
  }

  /** Returns why there is nothing to compare although the candidate ran. */
  private String missing(Point point, Metric metric, double[] before, double[] after) {
    if (after.length == 0) {
      return "the candidate has no " + metric.label();
    }
    Coverage coverage = base.coverage();
    String why = new Gaps(coverage.lacking(point), coverage.disturbed(point)).with();
    return why != null
        ? why
        : "only %s base runs measured %s, but %s runs are needed"
            .formatted(before.length, metric.label(), UnpairedComparison.MIN_RUNS);
  }

  @Override
  public Comparison explained(Comparison assembled) {
    Comparison noted = assembled.withFirstNotes(notes());
    if (assembled.design() == Design.ENVIRONMENTS) {
      List<EnvironmentDifference> differences =
          EnvironmentDifference.between(
              base.stored().getFirst().environment(), candidate.stored().getFirst().environment());
      return noted.withEnvironment(
          differences.stream().map(EnvironmentDifference::sentence).toList());
    }
    Environment before = base.stored().getLast().environment();
    Environment after = candidate.stored().getLast().environment();
    return before.fingerprint().equals(after.fingerprint()) // another one is an obstacle
        ? noted.withLastNotes(SetupChange.sentence("the base", before, after).stream().toList())
        : noted;
  }

  List<String> notes() {
    List<String> notes = new ArrayList<>(contrast.notes());
    if (JmhRun.isProfile(contrast.run().profile())) {
      JmhSettings.note(candidate.changedSettings(base, contrast.points())).ifPresent(notes::add);
      notes.add(JmhRun.CAVEAT);
    }
    for (Point point : contrast.points()) {
      if (!observedByBoth(point)) {
        boolean inBase = base.coverage().points().contains(point);
        notes.add(
            "only the %s has results for ".formatted(inBase ? "base" : "candidate")
                + point.title());
      }
    }
    both.stream()
        .filter(r -> r.run().status() == RunStatus.FAILED)
        .forEach(r -> notes.add("run " + r.run().id() + " failed: " + r.run().reason()));
    return notes;
  }
}
