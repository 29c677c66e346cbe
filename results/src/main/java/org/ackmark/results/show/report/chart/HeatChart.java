package org.ackmark.results.show.report.chart;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.HeatMap;
import org.ackmark.results.show.report.plot.HeatMap.Cell;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.view.LatencySeries;
import org.ackmark.results.show.report.view.LatencySeries.Interval;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.store.latency.Timing;
import org.ackmark.results.text.Columns;

/** Draws a heat map of latency over time; a more intense colour means more commits. */
final class HeatChart extends Chart<HeatChart.Panel> {
  /** Only the points with the longest stalls are shown, since more panels would bury them. */
  private static final int MAX_PANELS = 4;

  /** A stall stands out if it is this many times the usual maximum of an interval. */
  private static final double STANDS_OUT = 5;

  private static final double HEIGHT = 184;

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
  public Picture picture(List<Panel> panels, AllRuns<Panel> all) {
    return Picture.of(1, panels.stream().map(HeatChart::plot));
  }

  private static LinePlot plot(Panel panel) {
    List<Interval> intervals = panel.course.intervals();
    return new LinePlot(panel.title, "", Axis.seconds("seconds"), Axis.latency("commit"), HEIGHT)
        .heat(new HeatMap(intervals.stream().flatMap(HeatChart::cells).toList()))
        .line(
            "",
            new SeriesStyle(1),
            "thin",
            intervals.stream().filter(i -> i.maxNs() > 0).map(HeatChart::spot));
  }

  private static Spot spot(Interval interval) {
    String tooltip =
        "At %s: maximum latency %s"
            .formatted(
                LatencySeries.seconds(interval.startSeconds()), Quantities.time(interval.maxNs()));
    return new Spot(interval.middle(), interval.maxNs(), false, tooltip);
  }

  private static Stream<Cell> cells(Interval interval) {
    return interval.classes().keySet().stream()
        .sorted()
        .map(timeClass ->
            new Cell(
                interval.startSeconds(),
                interval.endSeconds(),
                LatencySeries.lowerNs(timeClass),
                LatencySeries.lowerNs(timeClass + 1),
                interval.classes().get(timeClass)));
  }
}
