package org.ackmark.results.show.report.chart;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.view.LatencySeries;
import org.ackmark.results.show.report.view.LatencySeries.Interval;

/**
 * The time series of one measurement with an injected replica fault. Times are in seconds since the
 * fault began. Periods without acknowledgements appear as intervals with a count of 0. Immutable.
 *
 * @param unreliable whether the measurement is flagged as unreliable
 * @param slices the time intervals, in order and without gaps
 * @param overSeconds when the fault ended; infinite if it lasted to the end
 */
record FaultTimeSeries(int block, boolean unreliable, List<Interval> slices, double overSeconds) {
  private static final double NS = 1e9;

  /** A gap shorter than this share of an interval is a seam between intervals, not a stall. */
  private static final double SEAM = 0.5;

  enum Phase {
    BEFORE("before"),
    DURING("during the fault"),
    AFTER("after it");

    final String words;

    Phase(String words) {
      this.words = words;
    }
  }

  /** Aligns a time series to its fault; empty if the start of the fault was not recorded. */
  static Optional<FaultTimeSeries> of(LatencySeries course) {
    Observation observation = course.observation();
    SortedMap<String, Double> metrics = observation.metrics();
    Double at = metrics.get(Fault.AT_NS);
    if (at == null) {
      return Optional.empty();
    }
    Double back = metrics.get(Fault.BACK_AT_NS);
    double over = back == null ? Double.POSITIVE_INFINITY : (back - at) / NS;
    List<Interval> slices = slices(course, observation.durationNs() / NS, at / NS);
    return Optional.of(
        new FaultTimeSeries(observation.block(), observation.status() != Status.OK, slices, over));
  }

  private static List<Interval> slices(
      LatencySeries course, double durationSeconds, double atSeconds) {
    double usual =
        course.intervals().stream()
            .mapToDouble(Interval::lengthSeconds)
            .sorted()
            .skip(course.intervals().size() / 2)
            .findFirst()
            .orElseThrow();
    List<Interval> slices = new ArrayList<>();
    double end = 0;
    for (Interval interval : course.intervals()) {
      double from = course.beginSeconds() + interval.startSeconds();
      addSilence(slices, end - atSeconds, from - atSeconds, usual);
      end = from + interval.lengthSeconds();
      if (interval.lengthSeconds() > 0) {
        slices.add(interval.from(from - atSeconds));
      }
    }
    addSilence(slices, end - atSeconds, durationSeconds - atSeconds, usual);
    return slices;
  }

  private static void addSilence(List<Interval> slices, double from, double to, double usual) {
    if (to - from > SEAM * usual) {
      slices.add(new Interval(from, to - from, 0, 0, null, Map.of()));
    }
  }

  Phase phase(Interval slice) {
    if (slice.middle() < 0) {
      return Phase.BEFORE;
    }
    return slice.middle() < overSeconds ? Phase.DURING : Phase.AFTER;
  }

  List<Interval> in(Phase phase) {
    return slices.stream().filter(slice -> phase(slice) == phase).toList();
  }

  /** Returns the acknowledgements per second over the slices, including empty ones. */
  static double perSecond(List<Interval> slices) {
    double seconds = slices.stream().mapToDouble(Interval::lengthSeconds).sum();
    return seconds > 0 ? slices.stream().mapToLong(Interval::count).sum() / seconds : 0;
  }

  /** Returns the longest time without an acknowledgement since the fault began. */
  double silenceSeconds() {
    double longest = 0;
    double now = 0;
    for (Interval slice : slices) {
      now = slice.count() > 0 || slice.middle() < 0 ? 0 : now + slice.lengthSeconds();
      longest = Math.max(longest, now);
    }
    return longest;
  }

  double end() {
    return slices.getLast().endSeconds();
  }
}
