package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.stats.BenchmarkTrack;
import org.ackmark.results.stats.Standing;
import org.ackmark.results.store.StoredRun;

/** One benchmark in a series of runs, with the verdict on each of them. Not thread-safe. */
final class BenchmarkSeries {
  /** No first run is faster than the next ones by this factor through luck. */
  private static final double MAX_LUCK = 2;

  final BenchmarkTrack track;
  final double margin;
  final boolean blind;
  private final List<StoredRun> series;
  private final double[] costs;
  private final Metric metric;
  private final List<Integer> measured;
  private final List<Acceptance> accepted;
  private final Standing[] standings;
  private OptionalInt improvedSince = OptionalInt.empty();
  private boolean referenceJustMoved;

  /**
   * Creates it before its first run is added.
   *
   * @param costs the cost in each run of the series; NaN if it has none
   * @param accepted those that cover this benchmark
   */
  BenchmarkSeries(
      List<StoredRun> series,
      Metric metric,
      double[] costs,
      List<Acceptance> accepted,
      Margin margin) {
    this.metric = metric;
    this.series = series;
    this.costs = costs.clone();
    this.measured = IntStream.range(0, costs.length).filter(this::has).boxed().toList();
    this.accepted = new ArrayList<>(accepted);
    this.margin = margin.log();
    this.blind = margin.blind();
    this.track = new BenchmarkTrack(margin.log());
    this.standings = new Standing[costs.length];
    if (measured.size() > 2 && firstRunWasNoLuck()) {
      track.trustFirstRun();
    }
  }

  private boolean firstRunWasNoLuck() {
    double loss = Math.min(costs[measured.get(1)], costs[measured.get(2)]) - costs[measured.get(0)];
    return loss > Math.log(MAX_LUCK)
        || (loss > margin
            && !SetupChange.between(series.get(measured.get(0)), series.get(measured.get(1)))
                .isEmpty());
  }

  boolean has(int run) {
    return !Double.isNaN(costs[run]);
  }

  void add(int run) {
    track.add(run, costs[run]);
  }

  /** Ends a run that was judged. An accepted run without a value hands that on to the next one. */
  void end(int run) {
    boolean inherits = false;
    while (!accepted.isEmpty() && accepted.getFirst().run() <= run) {
      Acceptance next = accepted.removeFirst();
      inherits = next.run() < run;
      track.accept(next.benchmarks().isEmpty());
    }
    standings[run] = inherits ? null : track.standing().orElse(null);
    referenceJustMoved = !improvedSince.equals(track.improvedSince());
    improvedSince = track.improvedSince();
  }

  boolean referenceJustMoved() {
    return referenceJustMoved;
  }

  /** Returns the indices of the runs that have a value. */
  List<Integer> measured() {
    return measured;
  }

  /** Returns the measured run before a measured one, which must not be the first. */
  int runBefore(int run) {
    return measured.get(Collections.binarySearch(measured, run) - 1);
  }

  double cost(int run) {
    return costs[run];
  }

  /** Returns the value of the metric that has this cost. */
  double value(double cost) {
    return Math.exp(GateReplay.sign(metric) * cost);
  }

  String text(double cost) {
    return Quantities.metricValue(metric.label(), value(cost));
  }

  /** Returns what the gate says of a run; empty if it has no value, or too few runs precede it. */
  Optional<Standing> standing(int run) {
    return Optional.ofNullable(standings[run]);
  }

  /** Returns the reference of the last run. */
  List<StoredRun> reference() {
    return track.referenceRuns().stream().map(series::get).toList();
  }

  /** Returns the rise of the cost in one run; an age of 1 is the last. */
  double step(int age) {
    int index = measured.size() - age;
    return index < 1 ? 0 : costs[measured.get(index)] - costs[measured.get(index - 1)];
  }

  String dayOf(int age) {
    return RunLabel.day(series.get(measured.get(measured.size() - age)).run());
  }
}
