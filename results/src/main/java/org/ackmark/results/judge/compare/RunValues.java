package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.tradeoff.Tradeoffs;
import org.ackmark.results.model.Arm;
import org.ackmark.results.model.GateQuestion;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Parameters;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhSettings;

/**
 * Extracts metric values from a set of benchmark runs, for comparison with another set. The values
 * are returned as natural logarithms. Only valid measurements are used. If a run measured several
 * builds, only the values of its base build are used.
 */
final class RunValues {
  private final List<Map<Point, List<Observation>>> runs;
  private final String name;
  private final List<StoredRun> stored;
  private final Map<Integer, Map<Point, Double>> tableRates = new ConcurrentHashMap<>(); // by run
  private Coverage coverage; // null until it is needed

  /** Takes the runs of the side with this name, such as {@code base}. */
  RunValues(String name, List<StoredRun> runs) {
    this.runs =
        runs.parallelStream()
            .map(run ->
                run.observations().stream()
                    .filter(o -> counts(run, o.arm()))
                    .collect(Collectors.groupingBy(Observation::point)))
            .toList();
    this.name = name;
    this.stored = runs;
  }

  String name() {
    return name;
  }

  List<StoredRun> stored() {
    return stored;
  }

  Side side() {
    return new Side(
        name,
        stored.stream().map(it -> it.run().id()).toList(),
        stored.stream()
            .flatMap(it -> Stream.ofNullable(it.run().measuredGit()))
            .map(Run.Git::commit)
            .distinct()
            .toList());
  }

  /** Returns the points that have a valid measurement. */
  List<Point> points() {
    return runs.stream()
        .flatMap(run -> run.keySet().stream())
        .distinct()
        .filter(point -> valid(point).findAny().isPresent())
        .toList();
  }

  /** Returns the observations of each run, valid or not. */
  List<List<Observation>> observations(Point point) {
    return runs.stream().map(run -> run.getOrDefault(point, List.of())).toList();
  }

  /** Describes how the latest settings of JMH differ from the base's, in these benchmarks. */
  List<String> changedSettings(RunValues base, Set<Point> points) {
    List<String> changes = new ArrayList<>();
    for (Point point : points) {
      Parameters before = base.latestSettings(point);
      Parameters after = latestSettings(point);
      if (before != null && after != null) {
        changes.addAll(JmhSettings.changes(before, after));
      }
    }
    return changes.stream().distinct().toList();
  }

  private Parameters latestSettings(Point point) {
    return observations(point).reversed().stream()
        .filter(own -> !own.isEmpty())
        .map(own -> own.getLast().knobs())
        .findFirst()
        .orElse(null);
  }

  private Stream<Observation> valid(Point point) {
    return observations(point).stream().flatMap(List::stream).filter(Observation::comparable);
  }

  private static Coverage coverage(String side, List<StoredRun> runs) {
    List<List<Observation>> blocks = runs.stream().flatMap(run -> blocks(run).stream()).toList();
    return new Coverage(
        side,
        blocks,
        runs.stream()
            .filter(run -> !GateQuestion.of(run.run()).isSequential()) // it omits what is decided
            .flatMap(run -> blocks(run).stream())
            .filter(
                block -> block.stream().noneMatch(o -> o.status() == Status.DISTURBED && !o.cold()))
            .toList(),
        Objects::nonNull);
  }

  Coverage coverage() {
    if (coverage == null) {
      coverage = coverage("the " + name, stored);
    }
    return coverage;
  }

  /** Returns the median over the blocks of each run that has values. */
  double[] sessions(Point point, Metric metric) {
    return Arrays.stream(byRun(point, metric)).filter(value -> !Double.isNaN(value)).toArray();
  }

  /** Returns the median over the blocks of each run; NaN for a run without values. */
  double[] byRun(Point point, Metric metric) {
    double[] medians = new double[runs.size()];
    for (int run = 0; run < medians.length; run++) {
      double[] values = values(run, point, metric);
      medians[run] = values.length == 0 ? Double.NaN : Spread.median(values);
    }
    return medians;
  }

  /** Returns {@link #byRun(Point, Metric)} for many points at once. */
  Map<Point, double[]> byRun(Map<Point, Metric> metrics) {
    return metrics.keySet().parallelStream()
        .collect(Collectors.toMap(it -> it, it -> byRun(it, metrics.get(it))));
  }

  int validBlocks(Point point) {
    return (int) valid(point).count();
  }

  /** Returns whether any run has a value. */
  boolean has(Point point, Metric metric) {
    return IntStream.range(0, runs.size()).anyMatch(run -> values(run, point, metric).length > 0);
  }

  /** Returns one value for each block of all runs. */
  double[] blocks(Point point, Metric metric) {
    return IntStream.range(0, runs.size())
        .mapToObj(run -> values(run, point, metric))
        .flatMapToDouble(Arrays::stream)
        .toArray();
  }

  /** Returns a row's rate as the table of a run shows it; empty for other points and metrics. */
  Optional<Double> tableRate(int run, Point point, Metric metric) {
    return metric != Metric.COMMITS_PER_SECOND || stored.get(run).fromJmh()
        ? Optional.empty()
        : Optional.ofNullable(tableRates.computeIfAbsent(run, this::tableRates).get(point));
  }

  private Map<Point, Double> tableRates(int run) {
    return Tradeoffs.lastingRates(stored.get(run).observations(), stored.get(run).path());
  }

  /** The blocks show how much a rate varies, but only the table knows which rate lasts. */
  private double[] values(int run, Point point, Metric metric) {
    List<Observation> own = runs.get(run).getOrDefault(point, List.of());
    double[] all = new double[own.size()];
    int count = 0;
    for (Observation each : own) { // no stream: this runs for every metric of every point
      double value = metric.of(each).orElse(0);
      if (value > 0 && each.comparable()) {
        all[count++] = Math.log(value);
      }
    }
    double[] logs = Arrays.copyOf(all, count);
    Optional<Double> rate = tableRate(run, point, metric);
    if (rate.isPresent() && count > 0) {
      double shift = Math.log(rate.get()) - Spread.median(logs);
      Arrays.setAll(logs, i -> logs[i] + shift);
    }
    return logs;
  }

  private static List<List<Observation>> blocks(StoredRun run) {
    List<Observation> own = run.observations().stream().filter(o -> counts(run, o.arm())).toList();
    return List.copyOf(new TreeMap<>(Groups.by(own, Observation::block)).values());
  }

  private static boolean counts(StoredRun run, String arm) {
    return arm == null
        || run.run().arms(Arm.Role.BASE).stream().anyMatch(base -> base.name().equals(arm));
  }
}
