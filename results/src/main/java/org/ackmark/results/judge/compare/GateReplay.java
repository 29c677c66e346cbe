package org.ackmark.results.judge.compare;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.stats.BenchmarkTrack;
import org.ackmark.results.stats.Standing;
import org.ackmark.results.store.ReleaseHabits;
import org.ackmark.results.store.StoredRun;

/**
 * What the nightly gate says of each benchmark in each run of a series. Both {@code gate} and
 * {@code history} read this. No verdict is stored, so any margin can be applied later. Only the
 * order of the runs counts, never their dates. Immutable.
 */
public final class GateReplay {
  final List<StoredRun> runs;
  final List<Acceptance> accepted;
  final Margins margins;
  final Margins roundedMargins;
  final RunValues values;
  private final Map<Point, BenchmarkSeries> benchmarks = new LinkedHashMap<>();

  /**
   * Replays a series by the primary metrics of its last run.
   *
   * @param runs oldest first, like {@code accepted}
   */
  public GateReplay(List<StoredRun> runs, List<Acceptance> accepted, Margins margins) {
    this.runs = runs;
    this.accepted = accepted;
    this.margins = margins;
    this.roundedMargins =
        margins.forRounding(runs.subList(Acceptance.firstRun(accepted), runs.size()));
    this.values = new RunValues("base", runs);
    Map<Point, Metric> judged =
        values.points().stream()
            .collect(Collectors.toMap(it -> it, runs.getLast().run()::primaryMetric));
    for (Map.Entry<Point, double[]> each : values.byRun(judged).entrySet()) {
      Point point = each.getKey();
      Metric metric = judged.get(point);
      double[] costs = DoubleStream.of(each.getValue()).map(it -> sign(metric) * it).toArray();
      List<Acceptance> own = accepted.stream().filter(it -> it.covers(point)).toList();
      benchmarks.put(
          point, new BenchmarkSeries(runs, metric, costs, own, roundedMargins.of(point, metric)));
    }
    for (int run = 0; run < runs.size(); run++) {
      replay(run);
    }
  }

  /** Returns the factor between the logarithm of a value and its cost. */
  public static int sign(Metric metric) {
    return metric.higherIsBetter() ? -1 : 1;
  }

  /** Returns whether JMH's forks can judge a run while the noise between runs is unknown. */
  public static boolean hasForks(StoredRun run) {
    return run.fromJmh() && run.observations().stream().anyMatch(it -> it.block() > 0);
  }

  /**
   * Returns what the gate says of each run of a benchmark; empty if it has no value, too few runs
   * precede it, or the margin is too wide for a pass.
   */
  public IntFunction<Optional<Standing>> standings(Point point) {
    Optional<BenchmarkSeries> own = Optional.ofNullable(benchmarks.get(point));
    return run ->
        own.flatMap(it -> it.standing(run).filter(found -> !it.blind || found.state().isOpen()));
  }

  /**
   * Returns the explanations of a benchmark's latest verdict; empty if it has none.
   *
   * @param labels names the run with an index
   */
  public Optional<SeriesNotes> notes(Point point, IntFunction<RunLabel> labels) {
    return Optional.ofNullable(benchmarks.get(point))
        .filter(it -> !it.measured().isEmpty() && it.standing(it.measured().getLast()).isPresent())
        .map(it -> new SeriesNotes(it, labels));
  }

  /** Returns a row's rate as the table of a run shows it; empty for other points and metrics. */
  public Optional<Double> tableRate(int run, Point point, Metric metric) {
    return values.tableRate(run, point, metric);
  }

  /** Returns whether any benchmark has a verdict in a run before this one. */
  public boolean hasVerdictBefore(int run) {
    return benchmarks.values().stream()
        .anyMatch(own -> IntStream.range(0, run).anyMatch(it -> own.standing(it).isPresent()));
  }

  /**
   * Returns each benchmark's first or accepted results before a run, as one run. They are the
   * reference until the noise between runs is known.
   */
  public StoredRun firstResults(int before) {
    List<Acceptance> earlier = accepted.stream().filter(it -> it.run() < before).toList();
    StoredRun first = runs.get(Acceptance.firstRun(earlier));
    List<Observation> each =
        IntStream.range(0, before)
            .boxed()
            .flatMap(i ->
                runs.get(i).observations().stream()
                    .filter(it -> Acceptance.firstRun(earlier, it.point()) == i))
            .toList();
    return new StoredRun(first.path(), first.run(), first.environment(), each, false);
  }

  /** Returns the benchmarks that have a verdict in the last run. */
  Map<Point, BenchmarkSeries> judgedLast() {
    Map<Point, BenchmarkSeries> judged = new LinkedHashMap<>(benchmarks);
    judged.values().removeIf(it -> it.standing(runs.size() - 1).isEmpty());
    return judged;
  }

  private void replay(int run) {
    List<BenchmarkSeries> measured =
        benchmarks.values().stream().filter(it -> it.has(run)).toList();
    measured.parallelStream().forEach(it -> it.add(run));
    BenchmarkTrack.judge(measured.stream().map(it -> it.track).toList());
    if (wasJudgedByForks(run)) {
      failByForks(run);
    }
    measured.forEach(it -> it.end(run));
  }

  /** Where only passes were promoted, a fast first run counts as luck. */
  private boolean wasJudgedByForks(int index) {
    StoredRun run = runs.get(index);
    return index > 0
        && index < UnpairedComparison.MIN_RUNS
        && hasForks(run)
        && ReleaseHabits.promotedFailures(run.run());
  }

  private void failByForks(int run) {
    Set<Point> failed =
        UnpairedComparison.of(List.of(firstResults(run)), List.of(runs.get(run)), margins)
            .judged()
            .stream()
            .filter(it -> it.verdict() == ChangeKind.REGRESSED)
            .map(Effect::point)
            .collect(Collectors.toSet());
    benchmarks.forEach((point, own) -> {
      if (own.has(run) && (failed.contains(point) || failed.contains(point.withJmhPackage()))) {
        own.track.failAgainstFirstRun();
      }
    });
  }
}
