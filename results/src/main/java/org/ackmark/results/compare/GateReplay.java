package org.ackmark.results.compare;

import java.nio.file.Files;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.ackmark.results.Metric;
import org.ackmark.results.Point;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.stats.BenchmarkTrack;
import org.ackmark.results.stats.Nights;
import org.ackmark.results.stats.Standing;

/**
 * What the nightly gate says of each benchmark in each run of a series. Both {@code gate} and
 * {@code history} read this. No verdict is stored, so any margin can be applied later. Immutable.
 */
public final class GateReplay {
  /**
   * Runs are missing if a pause is so much longer than each of the last ones, which span a weekend.
   */
  private static final double LONG_PAUSE = 1.5;

  /** A longer pause than so many usual ones was no weekend. */
  private static final int WEEKEND = 3;

  /** The minor version of the schema since which jobs promote failed runs. */
  private static final int STORES_FAILED_RUNS = 8;

  private final List<StoredRun> runs;
  private final Map<Point, BenchmarkSeries> benchmarks = new LinkedHashMap<>();

  /**
   * Replays a series.
   *
   * @param runs oldest first, like {@code accepted}
   * @param metrics gives the metric by which a benchmark is judged
   */
  public GateReplay(
      List<StoredRun> runs,
      List<Acceptance> accepted,
      Margins margins,
      Function<Point, Metric> metrics) {
    this.runs = runs;
    Margins rounded = margins.forRounding(runs.subList(Acceptance.firstRun(accepted), runs.size()));
    RunValues values = new RunValues("the base", runs);
    Map<Point, Metric> judged =
        values.points().stream().collect(Collectors.toMap(it -> it, metrics));
    for (Map.Entry<Point, double[]> each : values.byRun(judged).entrySet()) {
      Point point = each.getKey();
      Metric metric = judged.get(point);
      double[] costs = DoubleStream.of(each.getValue()).map(it -> sign(metric) * it).toArray();
      List<Acceptance> own = accepted.stream().filter(it -> it.covers(point)).toList();
      benchmarks.put(point, new BenchmarkSeries(runs, costs, own, rounded.of(point, metric)));
    }
    for (int run = 0; run < runs.size(); run++) {
      replay(run, margins);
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

  /** Returns the benchmarks that have a verdict in the last run. */
  Map<Point, BenchmarkSeries> judgedLast() {
    Map<Point, BenchmarkSeries> judged = new LinkedHashMap<>(benchmarks);
    judged.values().removeIf(it -> it.standing(runs.size() - 1).isEmpty());
    return judged;
  }

  private void replay(int run, Margins margins) {
    List<BenchmarkSeries> measured =
        benchmarks.values().stream().filter(it -> it.has(run)).toList();
    if (followsLongPause(run)) {
      measured.forEach(it -> it.track.runsAreMissing());
    }
    measured.parallelStream().forEach(it -> it.add(run));
    BenchmarkTrack.judge(measured.stream().map(it -> it.track).toList());
    if (wasJudgedByForks(run)) {
      failByForks(run, margins);
    }
    measured.forEach(it -> it.end(run));
  }

  /** In plain files, and in what earlier versions stored, a fast first run counts as luck. */
  private boolean wasJudgedByForks(int index) {
    StoredRun run = runs.get(index);
    return index > 0
        && index < Nights.LONG
        && !SessionComparison.enough(runs.subList(0, index))
        && hasForks(run)
        && run.run().schemaVersion().minor() >= STORES_FAILED_RUNS
        && Files.exists(run.path().resolve(RunDirectory.RUN));
  }

  private void failByForks(int run, Margins margins) {
    Set<Point> failed =
        JmhComparison.of(runs.subList(0, 1), List.of(runs.get(run)), margins).judged().stream()
            .filter(it -> it.verdict() == ChangeKind.REGRESSED)
            .map(Effect::point)
            .collect(Collectors.toSet());
    benchmarks.forEach((point, own) -> {
      if (own.has(run) && (failed.contains(point) || failed.contains(point.withJmhPackage()))) {
        own.track.failAgainstFirstRun();
      }
    });
  }

  private boolean followsLongPause(int run) {
    long[] pauses =
        IntStream.range(Math.max(1, run - Nights.LONG), run)
            .mapToLong(this::pauseSeconds)
            .sorted()
            .toArray();
    long longest =
        pauses.length < Nights.LONG / 2
            ? 0
            : Math.min(pauses[pauses.length - 1], WEEKEND * pauses[pauses.length * 3 / 4]);
    return longest > 0 && pauseSeconds(run) > LONG_PAUSE * longest;
  }

  private long pauseSeconds(int run) {
    return Duration.between(runs.get(run - 1).run().startedAt(), runs.get(run).run().startedAt())
        .toSeconds();
  }
}
