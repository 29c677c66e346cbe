package org.ackmark.results.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;
import org.ackmark.results.StoredObjective;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Frame;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.Plot;
import org.ackmark.results.report.svg.Plot.Spot;
import org.ackmark.results.report.svg.SeriesStyle;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.text.Columns;
import org.ackmark.results.tune.KnobCurve;
import org.ackmark.results.tune.KnobCurve.Point;

/**
 * Plots the p50 and the limited percentile against each parameter that {@code ackmark tune} varied,
 * and highlights the chosen value.
 */
final class KnobChart extends Chart<KnobChart.Panel> {
  private static final double HEIGHT = 310;
  private static final double NAMES = 50;
  private static final double RING = 8;

  /** A logarithmic axis has no 0, so 0 is drawn this factor below the smallest other value. */
  private static final double ZERO_GAP = 3;

  /** A curve of a search. */
  record Panel(KnobCurve curve, StoredObjective objective) {
    /** Returns the statistic that the objective limits. */
    long ns(Point point) {
      return objective.statistic().equals(StoredObjective.P99) ? point.p99Ns() : point.limitedNs();
    }

    List<Point> points() {
      return curve.points();
    }

    /** Returns the position of a point on a logarithmic axis; names are equally far apart. */
    double x(Point point) {
      if (!curve.numeric()) {
        return Math.pow(10, points().indexOf(point));
      }
      double smallest =
          points().stream().mapToDouble(Point::value).filter(value -> value > 0).min().orElse(1);
      return point.value() > 0 ? point.value().doubleValue() : smallest / ZERO_GAP;
    }

    LogScale across() {
      double margin = curve.numeric() ? 1.3 : 3;
      return new LogScale(x(points().getFirst()) / margin, x(points().getLast()) * margin);
    }

    String labelAt(double x) {
      return points().stream()
          .min(Comparator.comparingDouble(point -> Math.abs(x(point) - x)))
          .orElseThrow()
          .label();
    }
  }

  KnobChart() {
    super(
        "knobs",
        "Response time by tuning parameter",
        "Each marker is a setting tested in short search trials; lower is faster. The ring marks"
            + " the setting chosen after longer load tests. Hollow markers did not sustain the"
            + " target rate.");
  }

  @Override
  public List<Panel> panels(RunView run) {
    return run.tuned().stream()
        .flatMap(result -> result.curves().stream().map(c -> new Panel(c, result.plotted())))
        .toList();
  }

  @Override
  public String message(List<Panel> panels) {
    Panel panel = panels.getFirst();
    Point low = panel.points().stream().min(Comparator.comparingLong(panel::ns)).orElseThrow();
    Point high = panel.points().stream().max(Comparator.comparingLong(panel::ns)).orElseThrow();
    return "The %s ranges from %s with %s %s to %s with %s"
        .formatted(
            panel.objective.statistic(),
            Quantities.time(panel.ns(low)),
            panel.curve.knob(),
            low.label(),
            Quantities.time(panel.ns(high)),
            high.label());
  }

  @Override
  public Columns<Point> numbers(Panel panel) {
    return Columns.of(panel.points())
        .text("setting", _ -> panel.curve().setting())
        .text("knob", _ -> panel.curve().knob())
        .text("value", Point::label)
        .number("p50", point -> Quantities.time(point.p50Ns()))
        .number(panel.objective.statistic(), point -> Quantities.time(panel.ns(point)))
        .number("trials", point -> Integer.toString(point.trials()))
        .text("remark", point -> point.chosen() ? "chosen" : point.held() ? "" : "missed its rate");
  }

  @Override
  public void draw(List<Panel> panels, List<Panel> ofAllRuns, Canvas canvas) {
    LogScale times =
        LogScale.around(
            ofAllRuns.stream()
                .flatMap(panel ->
                    panel.points().stream()
                        .flatMap(point ->
                            Stream.<Number>of(
                                point.p50Ns(), panel.ns(point), panel.objective.limitNs()))));
    boolean manyNames =
        panels.stream().anyMatch(p -> !p.curve().numeric() && p.points().size() > 4);
    canvas.panels(
        manyNames ? 1 : Math.min(2, panels.size()),
        panels,
        _ -> HEIGHT,
        (panel, place) -> draw(panel, place, times, canvas));
  }

  private static void draw(Panel panel, Frame place, LogScale times, Canvas canvas) {
    KnobCurve curve = panel.curve();
    String title = curve.knob() + " · " + curve.setting();
    String below = "at " + Quantities.number(curve.ratePerSecond()) + " commits/s";
    List<Double> ticks = panel.points().stream().map(panel::x).toList();
    Plot plot =
        new Plot(canvas, place, title, below, NAMES, panel.across(), times)
            .up(Quantities::exactTime)
            .across(ticks, panel::labelAt, curve.knob());
    String statistic = panel.objective.statistic();
    if (panel.objective.limitNs() != null) {
      plot.objective(statistic, panel.objective.limitNs());
    }
    series(plot, panel, statistic, new SeriesStyle(0), panel::ns);
    if (!statistic.equals("p50")) {
      series(plot, panel, "p50", new SeriesStyle(1), Point::p50Ns);
    }
    plot.names();
    for (Point point : panel.points()) {
      if (point.chosen()) {
        double x = plot.x(panel.x(point));
        double y = plot.y((double) panel.ns(point));
        canvas.circle("promise", x, y, RING);
        canvas.textAround("best label", x, y + RING + 15, "chosen: " + point.label());
      }
    }
  }

  /** Joins the marks only if the values are numbers: nothing lies between two variants. */
  private static void series(
      Plot plot, Panel panel, String name, SeriesStyle style, ToLongFunction<Point> ns) {
    List<Spot> spots = new ArrayList<>();
    for (Point point : panel.points()) {
      String time = Quantities.time(ns.applyAsLong(point));
      String trials = Quantities.count(point.trials(), "trial");
      String tooltip =
          "%s %s: %s %s in %s".formatted(panel.curve().knob(), point.label(), name, time, trials);
      spots.add(new Spot(panel.x(point), (double) ns.applyAsLong(point), !point.held(), tooltip));
    }
    int joinedFrom = panel.curve().numeric() ? 0 : spots.size() - 1;
    spots.subList(0, joinedFrom).forEach(spot -> plot.line("", style, "", List.of(spot)));
    plot.line(name, style, "", spots.subList(joinedFrom, spots.size()));
  }
}
