package org.ackmark.results.show.report.chart;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.sweep.Axis.Value;
import org.ackmark.results.judge.sweep.Sweep;
import org.ackmark.results.judge.sweep.Sweep.Step;
import org.ackmark.results.judge.tradeoff.Tail;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.LinePlot.Spread;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.stats.RateInterval;
import org.ackmark.results.text.Columns;

/**
 * Draws throughput and p99 along the axis of a sweep, in one row of plots for each of its panels.
 */
final class SweepChart extends Chart<SweepChart.Panel> {
  private static final int MAX_PANELS = 12;
  private static final double HEIGHT = 196;

  private static final int MIN_BLOCKS_FOR_INTERVAL = 3;

  record Panel(Sweep sweep, Sweep.Panel content) {
    List<Value> values() {
      return content.steps().map(Step::value).filter(Objects::nonNull).distinct().sorted().toList();
    }
  }

  /** A plotted quantity. Both functions return null for a row that lacks it. */
  private record Measure(
      String name,
      Spacing spacing,
      Function<Tradeoff, Number> value,
      Function<Tradeoff, RateInterval> interval,
      Function<Number, String> words,
      DoubleFunction<String> ticks) {}

  private static final Measure RATE =
      new Measure(
          "Throughput",
          Spacing.FROM_ZERO_OR_LOGARITHMIC,
          Tradeoff::perSecond,
          Tradeoff::interval,
          rate -> Quantities.rate(rate) + "/s",
          rate -> Quantities.roundRate(rate) + "/s");

  private static Measure latency(Tail tail) {
    return new Measure(
        tail.words() + " latency",
        Spacing.LOGARITHMIC,
        tail::ns,
        row -> p99Interval(tail, row),
        Quantities::time,
        Quantities::exactTime);
  }

  SweepChart() {
    super(
        "sweep",
        "Throughput and latency along the varied setting",
        "Bars are 95% confidence intervals, which need three blocks. A hollow marker is unreliable."
            + " A dashed line is a log to which the setting does not apply.",
        MAX_PANELS,
        "that come first in the table");
  }

  @Override
  public List<Panel> panels(RunView run) {
    return run.sweep().stream()
        .flatMap(sweep ->
            sweep.panels().stream()
                .filter(it -> !it.curves().isEmpty())
                .map(it -> new Panel(sweep, it)))
        .toList();
  }

  @Override
  public String message(List<Panel> panels) {
    return panels.getFirst().sweep.sentences().getFirst().replaceFirst("\\.$", "");
  }

  @Override
  public Columns<Step> numbers(Panel panel) {
    Tail tail = Tail.of(panel.content.steps().map(Step::row).toList());
    return Columns.of(panel.content.steps().filter(Step::hasRate).toList())
        .text("conditions", _ -> panel.content.conditions())
        .text("log", step -> step.row().title())
        .text(panel.sweep.axisName(), step -> Objects.toString(step.label(), "-"))
        .number("per second", step -> Quantities.rate(step.row().perSecond()))
        .number(
            "ratio (95% CI)", step -> step.row().ratio() == null ? "" : step.row().ratio().words())
        .number(tail.words(), step -> Quantities.time(tail.ns(step.row())));
  }

  /**
   * The table's p99 is of all blocks together, and a stall can put it outside the typical block's
   * interval.
   */
  private static RateInterval p99Interval(Tail tail, Tradeoff row) {
    double[] ns =
        Summary.used(row.observations()).stream()
            .map(tail::ns)
            .filter(it -> it != null && it > 0)
            .mapToDouble(Double::doubleValue)
            .toArray();
    return ns.length < MIN_BLOCKS_FOR_INTERVAL || row.hasSustainedRate()
        ? null
        : RateInterval.of(ns);
  }

  @Override
  public Picture picture(List<Panel> panels, AllRuns<Panel> all) {
    List<Sweep.Panel> contents = all.panels().stream().map(Panel::content).toList();
    Measure tail =
        latency(
            Tail.of(
                contents.stream()
                    .flatMap(Sweep.Panel::steps)
                    .filter(Step::hasRate)
                    .map(Step::row)
                    .toList()));
    List<String> names =
        contents.stream()
            .flatMap(it -> it.lines().stream())
            .map(Sweep.Line::name)
            .distinct()
            .toList();
    return Picture.of(
        2, panels.stream().flatMap(it -> Stream.of(plot(it, RATE, names), plot(it, tail, names))));
  }

  private static LinePlot plot(Panel panel, Measure measure, List<String> names) {
    List<Value> values = panel.values();
    Axis across =
        Axis.settings(
            panel.sweep.axisName(),
            values,
            Value::label,
            it -> it.isQuantity() ? it.order() : null);
    Axis up = new Axis(measure.spacing, measure.name, measure.ticks);
    String title = measure.name + (measure.spacing == Spacing.LOGARITHMIC ? " (log scale)" : "");
    LinePlot plot = new LinePlot(title, panel.content.conditions(), across, up, HEIGHT);
    for (Sweep.Line line : panel.content.lines()) {
      SeriesStyle style = new SeriesStyle(names.indexOf(line.name()));
      boolean flat = line.steps().getFirst().value() == null;
      List<Spot> spots = new ArrayList<>();
      for (Step step : line.steps()) {
        Number y = step.hasRate() ? measure.value.apply(step.row()) : null;
        if (y == null) {
          continue;
        }
        double x = across.tick(flat ? 0 : values.indexOf(step.value()));
        RateInterval interval = measure.interval.apply(step.row());
        if (interval != null) {
          plot.whisker(style, y.doubleValue(), new Spread(x, interval.low(), interval.high()));
        }
        String name = line.name() + (flat ? "" : " " + step.value().words());
        spots.add(new Spot(x, y, !step.hasReliableRate(), name + ": " + measure.words.apply(y)));
        if (flat) {
          spots.add(new Spot(across.tick(values.size() - 1), y));
        }
      }
      plot.line(line.name(), style, flat ? "dashed" : "", spots.stream());
    }
    return plot;
  }
}
