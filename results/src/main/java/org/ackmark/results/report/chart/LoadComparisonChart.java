package org.ackmark.results.report.chart;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.Point;
import org.ackmark.results.Quantities;
import org.ackmark.results.Status;
import org.ackmark.results.StoredObjective;
import org.ackmark.results.answer.LoadCurve;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Frame;
import org.ackmark.results.report.svg.Labels;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.Plot;
import org.ackmark.results.report.svg.SeriesStyle;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.text.Columns;
import org.ackmark.results.tradeoff.LoadNames;
import org.ackmark.results.tradeoff.LoadRanking.Row;

/** Draws the latency of all logs against the offered rate, with a plot for each percentile. */
final class LoadComparisonChart extends Chart<LoadComparisonChart.Curves> {
  private static final double HEIGHT = 360;
  private static final double RIGHT = 16;
  private static final double LINE = 19;
  private static final double MARK = 4;

  /** The lines of one run. */
  record Curves(List<LoadCurve> all, LoadNames names, String sentence) {
    StoredObjective objective() {
      return StoredObjective.parse(names.profile().path("slo").asString(""));
    }

    List<String> statistics() {
      return Stream.of(objective().statistic(), StoredObjective.P99, "p50").distinct().toList();
    }

    /** The latency of an overloaded log only tells how long it was measured. */
    List<Row> drawn(LoadCurve curve, String statistic) {
      long highest = curve.highest().map(Row::rate).orElse(0L);
      return (names.hasLadder() ? curve.ladder() : curve.steps())
          .stream().filter(it -> it.rate() <= highest && it.ns(statistic) != null).toList();
    }

    Stream<Double> shownNs() {
      return statistics().stream()
          .flatMap(statistic ->
              Stream.concat(
                  Stream.ofNullable(objective().limitsNs().get(statistic)),
                  all.stream()
                      .flatMap(curve -> drawn(curve, statistic).stream())
                      .flatMap(step -> step.nsByBlock(statistic).values().stream())));
    }
  }

  private record Step(String name, Row row) {}

  LoadComparisonChart() {
    super(
        "loads",
        "Response time against throughput",
        "Each line is a log, and lower is faster. Hollow markers were disturbed, or missed their"
            + " rate in a block. Both axes are logarithmic.");
  }

  @Override
  public List<Curves> panels(RunView run) {
    LoadNames names = LoadNames.of(run.run().profile(), run.observations());
    List<LoadCurve> curves = LoadCurve.of(names, run.observations());
    return LoadCurve.comparison(names, run.observations())
        .or(() ->
            Optional.of("Response times and their objective")
                .filter(_ -> names.profile().has("slo") && !curves.isEmpty()))
        .filter(_ -> run.tuned().isEmpty() && !curves.isEmpty())
        .map(sentence -> new Curves(curves, names, sentence))
        .stream()
        .toList();
  }

  @Override
  public String message(List<Curves> panels) {
    String text = panels.getFirst().sentence;
    return text.contains(". ") ? text : text.replaceFirst("\\.$", "");
  }

  @Override
  public Columns<?> numbers(Curves curves) {
    return Columns.of(
            curves.all.stream()
                .flatMap(curve -> curve.steps().stream().map(it -> new Step(curve.name(), it)))
                .toList())
        .text("log", Step::name)
        .number("offered/s", step -> Quantities.rate(step.row.rate()))
        .number("p50", step -> Quantities.time(step.row.ns("p50")))
        .number("p99", step -> Quantities.time(step.row.p99Ns()))
        .number("blocks", step -> Integer.toString(step.row.blocks().size()))
        .text("status", step -> Words.status(step.row.summary().mark()));
  }

  @Override
  public void draw(List<Curves> panels, List<Curves> ofAllRuns, Canvas canvas) {
    Curves curves = panels.getFirst();
    LogScale rates =
        LogScale.around(
            ofAllRuns.stream()
                .flatMap(it -> it.all.stream())
                .flatMap(it -> it.steps().stream())
                .map(Row::rate));
    LogScale times = LogScale.around(ofAllRuns.stream().flatMap(Curves::shownNs));
    legend(curves.all, canvas);
    canvas.panels(
        2,
        curves.statistics(),
        _ -> HEIGHT,
        (statistic, place) -> {
          Plot plot =
              new Plot(canvas, place, statistic + " response time", "", RIGHT, rates, times)
                  .up(Quantities::exactTime)
                  .across(Quantities::roundRate, "offered commits/s");
          for (LoadCurve curve : curves.all) {
            draw(
                curve,
                curves.drawn(curve, statistic),
                statistic,
                new SeriesStyle(curves.all.indexOf(curve)),
                plot);
          }
          Optional.ofNullable(curves.objective().limitsNs().get(statistic))
              .ifPresent(ns -> plot.objective(statistic, ns));
        });
    for (String key :
        List.of(
            workload(curves.all),
            "Markers: median of the blocks. Bands: their range.",
            "Dotted: the highest sustained rate.")) {
      canvas.text("quiet", 0, canvas.strip(LINE).top() + MARK, key);
    }
  }

  private static String workload(List<LoadCurve> curves) {
    Point point = curves.getFirst().point();
    boolean oneSize =
        curves.stream().allMatch(it -> it.point().recordBytes() == point.recordBytes());
    return "%s of %s, %s arrivals."
        .formatted(
            point.params().value("operation").isPresent() ? "Puts" : "Records",
            oneSize ? Quantities.size(point.recordBytes()) : "several sizes",
            point.params().value("arrival").orElse("unknown"));
  }

  /** Names stand apart from the plots, where nothing that points to them looks like a curve. */
  private static void legend(List<LoadCurve> curves, Canvas canvas) {
    for (LoadCurve curve : curves) {
      Frame line = canvas.strip(LINE);
      double y = line.top() + LINE / 2;
      new SeriesStyle(curves.indexOf(curve)).mark(canvas, 2 * MARK, y, MARK, false);
      String fate =
          curve
              .highest()
              .map(it ->
                  curve.overload().isEmpty()
                      ? ""
                      : ", up to " + Quantities.number(it.rate()) + "/s")
              .orElse(", no rate sustained");
      String text =
          curve.name() + fate + "; promises to survive " + curve.point().guarantee().label();
      canvas.text("label", 5 * MARK, y + MARK, Labels.fitted(text, line.width() - 5 * MARK));
    }
    canvas.strip(LINE / 2);
  }

  private static void draw(
      LoadCurve curve, List<Row> steps, String statistic, SeriesStyle style, Plot plot) {
    List<Plot.Spot> spots = new ArrayList<>();
    List<Plot.Spread> spreads = new ArrayList<>();
    for (Row step : steps) {
      DoubleSummaryStatistics ns =
          step.nsByBlock(statistic).values().stream().mapToDouble(it -> it).summaryStatistics();
      String tooltip =
          "%s%s: %s %s"
              .formatted(
                  curve.name(),
                  step.point().offeredWords(),
                  statistic,
                  Quantities.time(step.ns(statistic)));
      spreads.add(new Plot.Spread((double) step.rate(), ns.getMin(), ns.getMax()));
      spots.add(
          new Plot.Spot(
              (double) step.rate(),
              step.ns(statistic),
              step.summary().mark() != Status.OK,
              tooltip));
    }
    plot.band(style, spreads);
    curve
        .highest()
        .filter(_ -> curve.overload().isPresent())
        .ifPresent(it -> plot.end(style, (double) it.rate()));
    plot.line("", style, "", spots);
  }
}
