package org.ackmark.results.show.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.judge.tune.KnobCurve;
import org.ackmark.results.judge.tune.KnobCurve.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.text.Columns;

/**
 * Plots the p50 and the limited percentile against each parameter that {@code ackmark tune} varied,
 * and highlights the chosen value.
 */
final class KnobChart extends Chart<KnobChart.Panel> {
  private static final double HEIGHT = 216;

  /** A curve of a search. */
  record Panel(KnobCurve curve, Slo objective) {
    /** Returns the statistic that the objective limits. */
    long ns(Point point) {
      return objective.plotted() == Statistic.P99 ? point.p99Ns() : point.limitedNs();
    }

    List<Point> points() {
      return curve.points();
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
        .flatMap(result -> result.curves().stream().map(c -> new Panel(c, result.drawnObjective())))
        .toList();
  }

  @Override
  public String message(List<Panel> panels) {
    Panel panel = panels.getFirst();
    Point low = panel.points().stream().min(Comparator.comparingLong(panel::ns)).orElseThrow();
    Point high = panel.points().stream().max(Comparator.comparingLong(panel::ns)).orElseThrow();
    return "The %s ranges from %s with %s %s to %s with %s"
        .formatted(
            panel.objective.plotted().label(),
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
        .number(panel.objective.plotted().label(), point -> Quantities.time(panel.ns(point)))
        .number("trials", point -> Integer.toString(point.trials()))
        .text("remark", point -> point.chosen() ? "chosen" : point.held() ? "" : "missed its rate");
  }

  @Override
  public Picture picture(List<Panel> panels, AllRuns<Panel> all) {
    boolean manyNames =
        panels.stream().anyMatch(p -> !p.curve().numeric() && p.points().size() > 4);
    return Picture.of(manyNames ? 1 : 2, panels.stream().map(KnobChart::plot));
  }

  private static LinePlot plot(Panel panel) {
    KnobCurve curve = panel.curve();
    String statistic = panel.objective.plotted().label();
    Axis values = Axis.settings(curve.knob(), panel.points(), Point::label, Point::value);
    String subtitle = "at " + Quantities.number(curve.ratePerSecond()) + " commits/s";
    LinePlot plot =
        new LinePlot(
            curve.knob() + " · " + curve.setting(),
            subtitle,
            values,
            Axis.latency("response"),
            HEIGHT);
    List<String> names = Stream.of(statistic, "p50").distinct().toList();
    for (String name : names) {
      List<Spot> spots = new ArrayList<>();
      for (Point point : panel.points()) {
        double x = values.tick(spots.size());
        long ns = name.equals(statistic) ? panel.ns(point) : point.p50Ns();
        String trials = Quantities.count(point.trials(), "trial");
        String tooltip =
            "%s %s: %s %s in %s"
                .formatted(curve.knob(), point.label(), name, Quantities.time(ns), trials);
        spots.add(new Spot(x, ns, !point.held(), tooltip));
      }
      SeriesStyle style = new SeriesStyle(names.indexOf(name));
      if (curve.numeric()) {
        plot.line(name, style, "", spots.stream());
      } else {
        plot.points(name, style, spots); // nothing lies between two variants
      }
    }
    for (Point point : panel.points().stream().filter(Point::chosen).toList()) {
      double x = values.tick(panel.points().indexOf(point));
      plot.ring(x, (double) panel.ns(point), "chosen: " + point.label());
    }
    return plot.objective(statistic, panel.objective.limitNs(panel.objective.plotted()));
  }
}
