package org.ackmark.results.compare;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.ackmark.results.Metric;
import org.ackmark.results.Observation;
import org.ackmark.results.Parameters;
import org.ackmark.results.Point;
import org.ackmark.results.Status;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.jmh.JmhRun;
import org.ackmark.results.summary.Groups;

/** The forks on one side of a {@link JmhComparison}. Values are natural logarithms. Immutable. */
final class JmhForks {
  private final String name;
  private final List<StoredRun> runs;
  private final ToIntFunction<Point> askedIn;
  private final List<Map<Point, List<Observation>>> files;
  private final Set<Point> points = new LinkedHashSet<>();

  /**
   * Takes at least one run, the oldest first.
   *
   * @param askedIn the number of runs, from the first, that were asked for a benchmark
   */
  JmhForks(String name, List<StoredRun> runs, ToIntFunction<Point> askedIn) {
    this.name = name;
    this.askedIn = askedIn;
    this.runs = List.copyOf(runs);
    this.files =
        runs.stream()
            .<Map<Point, List<Observation>>>map(
                run -> Groups.by(run.observations(), Observation::point))
            .toList();
    files.forEach(file -> points.addAll(file.keySet()));
  }

  Side side() {
    return new Side(name, runs.stream().map(run -> run.run().id()).toList(), List.of());
  }

  StoredRun latest() {
    return runs.getLast();
  }

  Set<Point> points() {
    return points;
  }

  /** Returns the benchmarks that still exist: a baseline may hold some that were deleted since. */
  Set<Point> latestPoints() {
    return files.getLast().keySet();
  }

  boolean hasRawData() {
    return runs.stream().allMatch(run -> JmhRun.hasRawData(run.run()));
  }

  /** Returns the latest settings of one of {@link #points}. */
  Parameters settings(Point point) {
    return observations(point).toList().getLast().knobs();
  }

  double[] forks(Point point) {
    return values(observations(point), point);
  }

  /** Returns the median fork of each file that has the benchmark. */
  double[] files(Point point) {
    return files.stream()
        .map(file -> values(file.getOrDefault(point, List.of()).stream(), point))
        .filter(values -> values.length > 0)
        .mapToDouble(Spread::median)
        .toArray();
  }

  /** Describes the missing results of a benchmark; null if there are none. */
  String lacking(Point point) {
    long without =
        files.stream()
            .limit(askedIn.applyAsInt(point))
            .filter(file -> !file.containsKey(point))
            .count();
    if (without > 0) { // JMH leaves a benchmark that failed at once out of its file
      return "the %s has no result of this benchmark%s"
          .formatted(name, without == files.size() ? "" : " in " + without + " of its files");
    }
    return observations(point)
        .filter(fork -> fork.status() != Status.OK)
        .findFirst()
        .map(fork -> "in the " + name + ", " + fork.why())
        .orElse(null);
  }

  private Stream<Observation> observations(Point point) {
    return files.stream().flatMap(file -> file.getOrDefault(point, List.of()).stream());
  }

  private static double[] values(Stream<Observation> forks, Point point) {
    Metric metric = point.jmhMetric().orElseThrow();
    return forks.flatMapToDouble(fork -> metric.of(fork).stream()).map(Math::log).toArray();
  }
}
