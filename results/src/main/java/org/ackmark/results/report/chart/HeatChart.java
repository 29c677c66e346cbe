package org.ackmark.results.report.chart;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;
import org.ackmark.results.latency.Timing;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.LinearScale;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.Plot;
import org.ackmark.results.report.svg.Plot.Spot;
import org.ackmark.results.report.svg.SeriesStyle;
import org.ackmark.results.report.svg.SvgPath;
import org.ackmark.results.report.view.LatencySeries;
import org.ackmark.results.report.view.LatencySeries.Interval;
import org.ackmark.results.report.view.PointResult;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.text.Columns;

/** Draws a heat map of latency over time; a more intense colour means more commits. */
final class HeatChart extends Chart<HeatChart.Panel> {
  /** Only the points with the longest stalls are shown, since more panels would bury them. */
  private static final int MAX_PANELS = 4;

  /** A stall stands out if it is this many times the usual maximum of an interval. */
  private static final double STANDS_OUT = 5;

  private static final int TONES = 5;
  private static final double HEIGHT = 262;

  record Panel(String title, LatencySeries course) {
    Interval worst() {
      return Collections.max(course.intervals(), Comparator.comparingLong(Interval::maxNs));
    }

    /** Returns the median of the intervals' maximum latencies. */
    double usualMaxNs() {
      List<Long> sorted =
          course.intervals().stream().map(Interval::maxNs).filter(ns -> ns > 0).sorted().toList();
      return sorted.isEmpty() ? 1 : sorted.get(sorted.size() / 2).doubleValue();
    }

    double stall() {
      return worst().maxNs() / usualMaxNs();
    }

    boolean empty() {
      return worst().maxNs() == 0;
    }
  }

  HeatChart() {
    super(
        "stalls",
        "Commit latency over time",
        "Each column is a time interval. A more intense colour means more commits at that latency."
            + " The line shows each interval's maximum latency. A stall appears as a spike, and a"
            + " cache filling up appears as a step.",
        MAX_PANELS,
        "with the most pronounced stalls");
  }

  @Override
  public List<Panel> panels(RunView run) {
    return run.watched().stream()
        .flatMap(point -> worstBlock(point).stream())
        .sorted(Comparator.comparingDouble(Panel::stall).reversed())
        .toList();
  }

  private static Optional<Panel> worstBlock(PointResult measured) {
    return measured.blocks().stream()
        .map(course -> panel(measured, course))
        .filter(panel -> !panel.empty())
        .max(Comparator.comparingDouble(Panel::stall));
  }

  private static Panel panel(PointResult measured, LatencySeries course) {
    return new Panel(
        "%s, block %s, %s"
            .formatted(
                Words.title(measured),
                course.observation().block() + 1,
                course.timing() == Timing.RESPONSE ? "response time" : "service time"),
        course);
  }

  @Override
  public String message(List<Panel> panels) {
    Panel worst = panels.getFirst();
    String longest = Quantities.time(worst.worst().maxNs());
    if (worst.stall() < STANDS_OUT) {
      return "No stall stands out: no latency spike exceeds %s times the typical peak"
          .formatted(Quantities.times(worst.stall()));
    }
    return "A stall of %s occurred %s after the start, %s times the typical peak latency (%s)"
        .formatted(
            longest,
            LatencySeries.seconds(worst.worst().startSeconds()),
            Quantities.times(worst.stall()),
            worst.title);
  }

  @Override
  public Columns<Interval> numbers(Panel panel) {
    return Columns.of(panel.course.intervals())
        .text("observation", _ -> panel.title)
        .number("from", interval -> LatencySeries.seconds(interval.startSeconds()))
        .number("to", interval -> LatencySeries.seconds(interval.endSeconds()))
        .number("commits", interval -> Quantities.number(interval.count()))
        .number("longest", i -> i.count() == 0 ? Quantities.NONE : Quantities.time(i.maxNs()));
  }

  @Override
  public void draw(List<Panel> panels, List<Panel> ofAllRuns, Canvas canvas) {
    List<LatencySeries> courses = ofAllRuns.stream().map(Panel::course).toList();
    LinearScale time = new LinearScale(0, LatencySeries.end(courses));
    LogScale latency =
        LogScale.around(
            courses.stream()
                .flatMap(course -> course.intervals().stream())
                .flatMap(i ->
                    Stream.concat(
                        i.classes().keySet().stream().map(LatencySeries::lowerNs),
                        Stream.of((double) i.maxNs()))));
    for (Panel panel : panels) {
      Plot plot =
          new Plot(canvas, canvas.strip(HEIGHT), panel.title, "", 12, time, latency)
              .up(Quantities::exactTime)
              .across(Quantities::plain, "seconds");
      cells(panel.course.intervals(), plot, canvas);
      List<Spot> longest =
          panel.course.intervals().stream()
              .filter(i -> i.maxNs() > 0)
              .map(HeatChart::spot)
              .toList();
      plot.line("", new SeriesStyle(1), " thin", longest);
    }
  }

  private static Spot spot(Interval interval) {
    String tooltip =
        "At %s: maximum latency %s"
            .formatted(
                LatencySeries.seconds(interval.startSeconds()), Quantities.time(interval.maxNs()));
    return new Spot(interval.middle(), interval.maxNs(), false, tooltip);
  }

  /** Draws all cells of one tone as one path, which keeps files small. */
  private static void cells(List<Interval> intervals, Plot plot, Canvas canvas) {
    long maxCount =
        intervals.stream()
            .flatMap(interval -> interval.classes().values().stream())
            .mapToLong(Long::longValue)
            .max()
            .orElse(1);
    SortedMap<Integer, SvgPath> tones = new TreeMap<>();
    for (Interval interval : intervals) {
      double left = plot.x(interval.startSeconds());
      double width = plot.x(interval.endSeconds()) - left;
      for (int timeClass : new TreeSet<>(interval.classes().keySet())) {
        double top = plot.y(LatencySeries.lowerNs(timeClass + 1));
        double height = plot.y(LatencySeries.lowerNs(timeClass)) - top;
        int tone = tone(interval.classes().get(timeClass), maxCount);
        tones.computeIfAbsent(tone, _ -> new SvgPath()).box(left, top, width, height);
      }
    }
    tones.forEach((tone, path) -> canvas.path("h" + tone, path));
  }

  /** Returns the tone on a logarithmic scale, so that the few commits of the tail stay visible. */
  private static int tone(long count, long maxCount) {
    double share = Math.log1p((double) count) / Math.log1p((double) maxCount);
    return Math.clamp((int) (share * TONES) + 1, 1, TONES);
  }
}
