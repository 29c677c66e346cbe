package org.ackmark.results.report.view;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.ResultsException;
import org.ackmark.results.Run;
import org.ackmark.results.compare.Comparison;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.Losses;
import org.ackmark.results.crash.ReplicaLosses;
import org.ackmark.results.environment.Environment;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.json.JsonReader;
import org.ackmark.results.latency.HistogramFiles;
import org.ackmark.results.latency.LatencyHistogram;
import org.ackmark.results.latency.LatencyInterval;
import org.ackmark.results.latency.Quantile;
import org.ackmark.results.latency.Timing;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.tune.TuneResult;

/**
 * Reads a benchmark run's result files for the HTML report. Requires {@code run.json} and at least
 * one measurement. Other missing or corrupt files are skipped and listed in the report. Not
 * thread-safe or reusable.
 */
public final class RunReader {
  private final RunDirectory directory;
  private final List<String> gaps = new ArrayList<>();

  private RunReader(RunDirectory directory) {
    this.directory = directory;
  }

  private record Key(Point point, String arm) {}

  /**
   * Reads the run in a directory.
   *
   * @throws ResultsException if it is not a run, has an unreadable schema version, or has no
   *     observation
   */
  public static RunView read(Path path) {
    if (Files.isDirectory(path) && !Files.exists(path.resolve("run.json"))) {
      throw new ResultsException(path, "not a run directory: run.json is missing");
    }
    return new RunReader(RunDirectory.open(path)).read();
  }

  private RunView read() {
    Run run = directory.run();
    RunDirectory.Observations observations = measured();
    Optional<Environment> environment = optional(() -> Optional.of(directory.environment()));
    var findings = optional(() -> Optional.of(directory.findings())).orElse(List.of());
    var probe = optional(() -> Optional.of(directory.probe())).orElse(List.of());
    List<PointResult> points = points(observations.all());
    if (observations.torn()) {
      gaps.add("The last line of observations.jsonl is truncated and was skipped.");
    }
    return new RunView(
        directory.path(),
        run,
        environment,
        findings,
        probe,
        observations.all(),
        points,
        files(),
        comparisons(),
        new Losses(optional(() -> Optional.of(CrashResult.read(directory))).orElse(List.of()))
            .on(findings),
        optional(() -> Optional.of(ReplicaLosses.read(directory))).orElse(ReplicaLosses.NONE),
        optional(() -> TuneResult.read(directory)),
        gaps);
  }

  /** Returns the observations. A crash test run stores any costs with its crash results. */
  private RunDirectory.Observations measured() {
    if (!StoredRun.ofCrashesOnly(directory.path())) {
      return directory.observations();
    }
    List<Observation> costs =
        CrashResult.read(directory).stream().flatMap(result -> result.costs().stream()).toList();
    if (costs.isEmpty()) {
      throw new ResultsException(
          directory.path(),
          "contains crash test results but no performance measurements. Use 'ackmark run', whose"
              + " report includes earlier crash test results, or add --cost when you crash-test a"
              + " driver");
    }
    return new RunDirectory.Observations(costs, false);
  }

  /**
   * Reads the comparisons. Only runs of several builds have them, so their absence is not a gap.
   */
  private List<Comparison> comparisons() {
    Path file = directory.file("compare.json");
    if (!Files.exists(file)) {
      return List.of();
    }
    JsonReader reader = new JsonReader(Comparison.SCHEMA);
    return optional(() -> Optional.of(reader.list(file, Comparison.class))).orElse(List.of());
  }

  /** Reads an optional file, and records a gap if that fails. */
  private <T> Optional<T> optional(Supplier<Optional<T>> reading) {
    try {
      return reading.get();
    } catch (ResultsException e) {
      String place = e.line().isPresent() ? ", line " + e.line().getAsInt() : "";
      gaps.add(e.file().getFileName() + place + ": " + e.problem() + ".");
      return Optional.empty();
    }
  }

  private List<PointResult> points(List<Observation> observations) {
    HistogramReader histograms = new HistogramReader(directory);
    List<PointResult> points =
        Groups.by(observations, o -> new Key(o.point(), o.arm())).values().stream()
            .map(all -> histograms.measured(Summary.of(all).getFirst(), all))
            .toList();
    gaps.addAll(histograms.gaps());
    return points;
  }

  private List<String> files() {
    try (Stream<Path> entries = Files.list(directory.path())) {
      return entries
          .filter(Files::isRegularFile)
          .map(path -> path.getFileName().toString())
          .filter(name -> !name.startsWith("."))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw ResultsException.unreadable(directory.path(), e);
    }
  }

  /**
   * Reads the histogram logs point by point and keeps only what the charts need, since the
   * histograms of hundreds of observations would not fit in memory. Blocks are added, never
   * averaged. Not thread-safe.
   */
  private static final class HistogramReader {
    /** Further gaps are counted instead of named. */
    private static final int MAX_NAMED = 3;

    private final RunDirectory directory;
    private final List<String> faults = new ArrayList<>();

    HistogramReader(RunDirectory directory) {
      this.directory = directory;
    }

    PointResult measured(Summary summary, List<Observation> all) {
      List<Observation> used = Summary.used(all);
      Map<Timing, LatencyHistogram> sums = new EnumMap<>(Timing.class);
      List<LatencySeries> courses = new ArrayList<>();
      for (Observation observation : all) {
        List<LatencyInterval> intervals = intervals(observation);
        courses.addAll(CourseReader.courses(observation, intervals));
        if (used.contains(observation)) {
          intervals.forEach(interval ->
              sums.computeIfAbsent(interval.timing(), _ -> new LatencyHistogram())
                  .add(interval.histogram()));
        }
      }
      return new PointResult(summary, all, distributions(sums), courses);
    }

    /** Returns one sentence for each file that could not be read. */
    List<String> gaps() {
      List<String> gaps = new ArrayList<>(faults.subList(0, Math.min(MAX_NAMED, faults.size())));
      if (faults.size() > MAX_NAMED) {
        gaps.add(faults.size() - MAX_NAMED + " more histogram files cannot be read.");
      }
      return gaps;
    }

    private List<LatencyInterval> intervals(Observation observation) {
      String name = observation.histogram();
      if (name == null) {
        return List.of();
      }
      if (name.indexOf('/') >= 0 || name.indexOf('\0') >= 0) {
        faults.add("The histogram " + name + " is not a file in the run directory.");
        return List.of();
      }
      try {
        return HistogramFiles.readLog(directory.file(name + ".hlog"));
      } catch (ResultsException e) {
        faults.add(name + ".hlog: " + e.problem() + ".");
        return List.of();
      }
    }

    private static Map<Timing, Distribution> distributions(Map<Timing, LatencyHistogram> sums) {
      Map<Timing, Distribution> distributions = new EnumMap<>(Timing.class);
      sums.forEach((timing, sum) ->
          Distribution.of(sum).ifPresent(found -> distributions.put(timing, found)));
      return distributions;
    }

    /**
     * Reduces histogram logs to time series, which are small enough to keep for hundreds of
     * observations.
     */
    private static final class CourseReader {
      private CourseReader() {}

      /** Returns one time series for each timing that has enough intervals. */
      static List<LatencySeries> courses(Observation observation, List<LatencyInterval> intervals) {
        List<LatencySeries> courses = new ArrayList<>();
        for (Timing timing : Timing.values()) {
          List<LatencyInterval> own =
              intervals.stream()
                  .filter(interval -> interval.timing() == timing)
                  .sorted(Comparator.comparing(LatencyInterval::startedAt))
                  .toList();
          if (own.size() >= LatencySeries.MIN_INTERVALS) {
            Instant start = own.getFirst().startedAt();
            List<LatencySeries.Interval> course =
                own.stream().map(i -> interval(i, start)).toList();
            courses.add(new LatencySeries(observation, timing, begin(observation, start), course));
          }
        }
        return courses;
      }

      /**
       * Returns the offset of the first interval. The times come from two processes' clocks, so an
       * impossible offset is taken as 0.
       */
      private static double begin(Observation observation, Instant start) {
        double begin = seconds(observation.startedAt(), start);
        return begin < 0 || begin * 1e9 > observation.durationNs() ? 0 : begin;
      }

      private static LatencySeries.Interval interval(LatencyInterval interval, Instant start) {
        return new LatencySeries.Interval(
            seconds(start, interval.startedAt()),
            seconds(interval.startedAt(), interval.endedAt()),
            interval.histogram().count(),
            interval.histogram().maxNs(),
            p99Ns(interval.histogram()),
            classes(interval.histogram()));
      }

      private static Long p99Ns(LatencyHistogram histogram) {
        OptionalLong found = histogram.quantileNs(Quantile.P99);
        return found.isPresent() ? found.getAsLong() : null;
      }

      private static double seconds(Instant from, Instant to) {
        return Duration.between(from, to).toMillis() / 1e3;
      }

      private static Map<Integer, Long> classes(LatencyHistogram histogram) {
        Map<Integer, Long> classes = new TreeMap<>();
        long below = 0;
        for (int timeClass = 0; below < histogram.count(); timeClass++) {
          long upTo =
              histogram.count() - histogram.countAbove((long) LatencySeries.lowerNs(timeClass + 1));
          if (upTo > below) {
            classes.put(timeClass, upTo - below);
          }
          below = upTo;
        }
        return classes;
      }
    }
  }
}
