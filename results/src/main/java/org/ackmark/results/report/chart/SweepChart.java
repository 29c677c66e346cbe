package org.ackmark.results.report.chart;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Objects;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import org.ackmark.results.Quantities;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Frame;
import org.ackmark.results.report.svg.Labels;
import org.ackmark.results.report.svg.LinearScale;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.Plot;
import org.ackmark.results.report.svg.Plot.Spot;
import org.ackmark.results.report.svg.Scale;
import org.ackmark.results.report.svg.SeriesStyle;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.stats.RateInterval;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.sweep.Axis;
import org.ackmark.results.sweep.Sweep;
import org.ackmark.results.sweep.Sweep.Step;
import org.ackmark.results.text.Columns;
import org.ackmark.results.tradeoff.Tail;
import org.ackmark.results.tradeoff.Tradeoff;

/**
 * Draws throughput and p99 along the axis of a sweep, in one row of plots for each of its panels.
 */
final class SweepChart extends Chart<SweepChart.Panel> {
  private static final int MAX_PANELS = 12;
  private static final double HEIGHT = 290;

  /** Rates that span more than this factor get a logarithmic axis. */
  private static final double WIDE = 15;

  private static final int MIN_BLOCKS_FOR_INTERVAL = 3;

  record Panel(Sweep sweep, Sweep.Panel content) {
    List<Axis.Value> values() {
      return content.steps().map(Step::value).filter(Objects::nonNull).distinct().sorted().toList();
    }

    /** Names, and quantities that include 0, are equally far apart. */
    double x(Axis.Value value) {
      return values().stream().allMatch(it -> it.isQuantity() && it.order() > 0)
          ? Math.log(value.order())
          : values().indexOf(value);
    }
  }

  /** A plotted quantity. Both functions return null for a row that lacks it. */
  private record Measure(
      String name,
      Function<Tradeoff, Number> value,
      Function<Tradeoff, RateInterval> interval,
      Function<Number, String> words,
      DoubleFunction<String> ticks) {}

  private static final Measure RATE =
      new Measure(
          "Throughput",
          Tradeoff::perSecond,
          Tradeoff::interval,
          rate -> Quantities.rate(rate) + "/s",
          rate -> Quantities.roundRate(rate) + "/s");

  private static Measure latency(Tail tail) {
    return new Measure(
        tail.words() + " latency",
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
  public void draw(List<Panel> panels, List<Panel> ofAllRuns, Canvas canvas) {
    List<Tradeoff> rows =
        ofAllRuns.stream()
            .flatMap(it -> it.content.steps())
            .filter(Step::hasRate)
            .map(Step::row)
            .toList();
    DoubleSummaryStatistics range =
        rows.stream().mapToDouble(Tradeoff::perSecond).summaryStatistics();
    Scale rates =
        range.getMin() > 0 && range.getMax() > WIDE * range.getMin()
            ? LogScale.around(extent(rows, RATE))
            : LinearScale.upTo(extent(rows, RATE));
    Measure tail = latency(Tail.of(rows));
    Scale times = LogScale.around(extent(rows, tail));
    List<String> names =
        ofAllRuns.stream()
            .flatMap(it -> it.content.lines().stream())
            .map(Sweep.Line::name)
            .distinct()
            .toList();
    for (Panel panel : panels) {
      canvas.panels(
          2,
          List.of(RATE, tail),
          _ -> HEIGHT,
          (measure, place) -> {
            Plot plot = plot(panel, measure, measure.equals(RATE) ? rates : times, place, canvas);
            panel
                .content
                .lines()
                .forEach(line ->
                    draw(panel, line, measure, new SeriesStyle(names.indexOf(line.name())), plot));
            plot.names();
          });
    }
  }

  /** One very wide interval must not flatten all lines, so it may run into the edge. */
  private static DoubleStream extent(List<Tradeoff> rows, Measure measure) {
    return rows.stream()
        .filter(row -> measure.value.apply(row) != null)
        .flatMapToDouble(row -> {
          double value = measure.value.apply(row).doubleValue();
          RateInterval interval = measure.interval.apply(row);
          return interval == null
              ? DoubleStream.of(value)
              : DoubleStream.of(
                  value, Math.max(interval.low(), value / 2), Math.min(interval.high(), 2 * value));
        });
  }

  private static Plot plot(Panel panel, Measure measure, Scale up, Frame place, Canvas canvas) {
    List<Double> ticks = panel.values().stream().map(panel::x).toList();
    double margin = 0.06 * (ticks.getLast() - ticks.getFirst());
    Scale across = new LinearScale(ticks.getFirst() - margin, ticks.getLast() + margin);
    double names =
        Plot.roomFor(panel.content.lines().stream().map(Sweep.Line::name), place.width());
    String title = measure.name + (up instanceof LogScale ? " (log scale)" : "");
    return new Plot(
            canvas,
            place,
            title,
            Labels.fitted(panel.content.conditions(), place.width()),
            names,
            across,
            up)
        .up(measure.ticks)
        .across(ticks, x -> panel.values().get(ticks.indexOf(x)).label(), panel.sweep.axisName());
  }

  private static void draw(
      Panel panel, Sweep.Line line, Measure measure, SeriesStyle style, Plot plot) {
    List<Spot> spots = new ArrayList<>();
    boolean flat = line.steps().getFirst().value() == null;
    for (Step step : line.steps()) {
      Number value = step.hasRate() ? measure.value.apply(step.row()) : null;
      if (value == null) {
        continue;
      }
      double x = panel.x(flat ? panel.values().getFirst() : step.value());
      double y = value.doubleValue();
      RateInterval interval = measure.interval.apply(step.row());
      if (interval != null) {
        plot.whisker(style, x, Math.min(y, interval.low()), Math.max(y, interval.high()));
      }
      String tooltip =
          line.name()
              + (flat ? "" : " " + step.value().words())
              + ": "
              + measure.words.apply(value);
      spots.add(new Spot(x, y, !step.hasReliableRate(), tooltip));
      if (flat) {
        spots.add(new Spot(panel.x(panel.values().getLast()), y, false, null));
      }
    }
    plot.line(line.name(), style, flat ? " dashed" : "", spots);
  }
}
