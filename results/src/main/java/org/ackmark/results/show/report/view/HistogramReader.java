package org.ackmark.results.show.report.view;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.latency.HistogramFiles;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;

/**
 * Reads the histogram logs point by point and keeps only what the charts need, since the histograms
 * of hundreds of observations would not fit in memory. Blocks are added, never averaged. Not
 * thread-safe.
 */
final class HistogramReader {
  /** Further gaps are counted instead of named. */
  private static final int MAX_NAMED = 3;

  private final RunDirectory directory;
  private final Consumer<ResultsException> errors;
  private final List<String> faults = new ArrayList<>();

  HistogramReader(RunDirectory directory, Consumer<ResultsException> errors) {
    this.directory = directory;
    this.errors = errors;
  }

  PointResult measured(Summary summary, List<Observation> all) {
    List<Observation> used = Summary.used(all);
    Map<Timing, LatencyHistogram> sums = new EnumMap<>(Timing.class);
    List<LatencySeries> courses = new ArrayList<>();
    for (Observation observation : all) {
      List<LatencyInterval> intervals = intervals(observation);
      courses.addAll(courses(observation, intervals));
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
    try {
      return HistogramFiles.readLog(RunDirectory.histogramLog(directory.path(), name));
    } catch (ResultsException e) {
      errors.accept(e);
      faults.add(e.file().getFileName() + ": " + e.problem() + ".");
      return List.of();
    }
  }

  private static Map<Timing, Distribution> distributions(Map<Timing, LatencyHistogram> sums) {
    Map<Timing, Distribution> distributions = new EnumMap<>(Timing.class);
    sums.forEach(
        (timing, sum) -> Distribution.of(sum).ifPresent(found -> distributions.put(timing, found)));
    return distributions;
  }

  /**
   * Returns one time series for each timing that has enough intervals. Unlike histograms, they are
   * small enough to keep for hundreds of observations.
   */
  private static List<LatencySeries> courses(
      Observation observation, List<LatencyInterval> intervals) {
    List<LatencySeries> courses = new ArrayList<>();
    for (Timing timing : Timing.values()) {
      List<LatencyInterval> own =
          intervals.stream()
              .filter(interval -> interval.timing() == timing)
              .sorted(Comparator.comparing(LatencyInterval::startedAt))
              .toList();
      if (own.size() >= LatencySeries.MIN_INTERVALS) {
        Instant start = own.getFirst().startedAt();
        List<LatencySeries.Interval> course = own.stream().map(i -> interval(i, start)).toList();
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
        interval.histogram().boxed(Statistic.P99),
        classes(interval.histogram()));
  }

  private static double seconds(Instant from, Instant to) {
    return Duration.between(from, to).toMillis() / 1e3;
  }

  private static Map<Integer, Long> classes(LatencyHistogram histogram) {
    Map<Integer, Long> classes = new TreeMap<>();
    long below = 0;
    long belowNs = -1;
    for (int timeClass = 0; below < histogram.count(); timeClass++) {
      long upToNs = (long) LatencySeries.lowerNs(timeClass + 1);
      long count = histogram.countBetween(belowNs, upToNs);
      if (count > 0) {
        classes.put(timeClass, count);
      }
      below += count;
      belowNs = upToNs;
    }
    return classes;
  }
}
