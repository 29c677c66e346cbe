package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.stats.BenchmarkTrack;
import org.ackmark.results.stats.Standing;

/**
 * Explains the latest verdict on one benchmark: in which steps it got worse, and how its reference
 * and its limit have changed. The gate and the history print the same explanations. Pure.
 */
public final class SeriesNotes {
  /** A limit always varies a little with the noise of the latest runs. */
  private static final double WIDENED = 2;

  private final BenchmarkSeries series;
  private final IntFunction<RunLabel> labels;
  private final int last;
  private final Standing latest;

  /** Takes a series whose last measured run has a verdict, and a label for each index of a run. */
  SeriesNotes(BenchmarkSeries series, IntFunction<RunLabel> labels) {
    this.series = series;
    this.labels = labels;
    this.last = series.measured().getLast();
    this.latest = series.standing(last).orElseThrow();
  }

  /** Returns the steps of its open regression, oldest first; empty if it has none. */
  public List<Slowdown> steps() {
    List<Slowdown> steps = new ArrayList<>();
    Verdicts step = new Verdicts(series.standing(series.runBefore(last)).orElse(null), latest);
    while (step.isOpen()) {
      Verdicts next = replayedFrom(step.now);
      double level = next.isOpen() ? next.now.level() : step.now.level() + step.now.loss();
      steps.add(
          new Slowdown(
              labels.apply(step.now.lastGood()),
              labels.apply(step.now.firstBad()),
              100 * (series.value(level) / series.value(step.now.level()) - 1),
              step.isNew()));
      step = next;
    }
    return steps;
  }

  /** The verdicts on the last two runs; null stands for none. */
  private record Verdicts(Standing before, Standing now) {
    boolean isOpen() {
      return now != null && now.state().isOpen();
    }

    boolean isNew() {
      return before == null || !before.state().isOpen();
    }
  }

  /** Finds the next step with the gate's own rule, as if someone had accepted this one. */
  private Verdicts replayedFrom(Standing step) {
    BenchmarkTrack track = new BenchmarkTrack(step.limit());
    track.trustFirstRun();
    Verdicts verdicts = new Verdicts(null, null);
    for (int run : series.measured()) {
      if (run >= step.firstBad()) {
        track.add(run, series.cost(run));
        BenchmarkTrack.judge(List.of(track));
        verdicts =
            new Verdicts(/* before= */ verdicts.now, /* now= */ track.standing().orElse(null));
      }
    }
    return verdicts;
  }

  /**
   * Names the run since which it fails again, if it passed in between. That may have been luck, or
   * a fix that another commit has undone.
   */
  public Optional<String> relapse() {
    return series.measured().stream()
        .filter(run -> latest.state().isOpen() && run >= latest.firstBad())
        .dropWhile(run -> !is(run, Standing.State.FAILED::equals))
        .skip(1)
        .filter(run ->
            !is(run, Standing.State::isUsual) && is(series.runBefore(run), Standing.State::isUsual))
        .reduce((_, later) -> later)
        .map(run ->
            "it passed in between, and fails again since "
                + Slowdown.runs(labels.apply(series.runBefore(run)), labels.apply(run)));
  }

  private boolean is(int run, Predicate<Standing.State> which) {
    return series.standing(run).map(Standing::state).filter(which).isPresent();
  }

  /** Says when an improvement has moved the reference; empty if none has. */
  public Optional<String> movedReference() {
    return series.track.improvedSince().stream().mapToObj(this::movedReference).findFirst();
  }

  private String movedReference(int first) {
    int earlier = series.runBefore(first);
    double before = series.standing(earlier).map(Standing::level).orElse(series.cost(earlier));
    boolean asBefore =
        latest.loss() > series.margin
            && Math.abs(latest.level() + latest.loss() - before) < series.margin;
    return "its reference moved from %s to %s, because the runs since %s were better%s"
        .formatted(
            series.text(before),
            series.text(latest.level()),
            labels.apply(first).day(),
            asBefore ? "; it is now back at the speed from before" : "");
  }

  /** Says since when noise has widened the limit; empty if it was never much narrower. */
  public Optional<String> widenedLimit() {
    double narrowest = latest.limit();
    int since = last;
    int next = last;
    for (int run : series.measured().reversed()) {
      Standing then = series.standing(run).orElse(null);
      if (then == null || then.state() == Standing.State.ACCEPTED) {
        break;
      }
      // An open regression has a limit of its own.
      boolean narrower = then.limit() < narrowest - series.margin / 10; // less is no change
      if (narrower && then.noise().degrees() > 0 && !then.state().isOpen()) {
        narrowest = then.limit();
        since = next;
      }
      next = run;
    }
    return latest.limit() < WIDENED * narrowest
        ? Optional.empty()
        : Optional.of(
            "since %s, noise has widened its limit from %s to %s"
                .formatted(labels.apply(since).day(), percent(narrowest), percent(latest.limit())));
  }

  /** Warns that a reference of one run may be an outlier; empty if it has more. */
  Optional<String> loneReference() {
    List<Integer> reference = series.track.referenceRuns();
    return reference.size() > 1
        ? Optional.empty()
        : Optional.of(
            "the reference is only the run of %s: measure its commit again to see whether it was lucky"
                .formatted(labels.apply(reference.getFirst()).day()));
  }

  /** A slowdown in the second run looks like luck in the first, so a person must decide. */
  Optional<String> luckyFirstRun() {
    int first = series.measured().getFirst();
    boolean outvoted =
        series.track.referenceRuns().contains(first)
            && latest.level() - series.cost(first) > latest.limit();
    return outvoted
        ? Optional.of(
            "the first run, %s, was better, perhaps by luck; accept either that run or this one for this benchmark"
                .formatted(labels.apply(first).text()))
        : Optional.empty();
  }

  private static String percent(double cost) {
    return Quantities.percent(100 * Math.expm1(cost));
  }
}
