package org.ackmark.results.show.report.chart;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.answer.LoadCurve;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LoadRanking.Row;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.text.Columns;

/** Draws response time against the offered rate, and marks the rates that were not sustained. */
final class LoadChart extends Chart<LoadChart.Sweep> {

  private static final double HEIGHT = 206;

  /** A percentile, and the dash style of its line. */
  private record Line(Statistic statistic, String dash) {}

  private static final List<Line> LINES =
      List.of(
          new Line(Statistic.P999, "dotted"),
          new Line(Statistic.P99, ""),
          new Line(Statistic.P50, "dashed"));

  /** The curve of one variant, with the name that it has in the other charts. */
  record Sweep(String title, String name, LoadCurve curve, Slo slo) {
    Guarantee guarantee() {
      return curve.point().guarantee();
    }

    String fate() {
      String unit = curve.point().usesStore() ? "puts/s into the store" : "commits/s";
      Optional<String> held =
          curve
              .highest()
              .map(step ->
                  "sustains %s %s%s%s"
                      .formatted(
                          Quantities.rate(step.rate()),
                          unit,
                          step.p99Ns() == null
                              ? ""
                              : " with a 99th percentile of " + Quantities.time(step.p99Ns()),
                          step.summary().worst() == Status.DISTURBED
                              ? " on a disturbed machine"
                              : ""));
      String lower =
          curve
              .lowerMiss()
              .map(it -> " after a miss at " + Quantities.rate(it.rate()) + "/s")
              .orElse("");
      Optional<String> missed = curve.firstMiss(slo);
      return held.isEmpty() && missed.isEmpty()
          ? "failed at the lowest offered rate"
          : Phrases.joined(", and ", held.orElse("") + lower, missed.orElse(""));
    }
  }

  LoadChart() {
    super(
        "load",
        "Response time under an offered rate",
        "Each marker is one offered rate. Response time is measured from the scheduled start, so it"
            + " includes any delay in sending. The lines bend upwards where the log saturates."
            + " Hollow markers show rates that were not sustained.");
  }

  @Override
  public List<Sweep> panels(RunView run) {
    List<PointResult> offered =
        run.withoutFaults().stream()
            .filter(point -> point.offered() && point.offeredPerSecond() > 0)
            .filter(point -> point.summary().measured())
            .sorted(Comparator.comparingDouble(PointResult::offeredPerSecond))
            .toList();
    LoadNames names =
        new LoadNames(run.run().profile(), offered.stream().map(PointResult::point).toList());
    var groups = Groups.by(offered, LoadChart::key);
    return groups.values().stream()
        .map(steps -> {
          PointResult first = steps.getFirst();
          String log = names.of(first.point());
          List<Row> rows = steps.stream().map(it -> new Row(it.summary(), it.all())).toList();
          String title = title(log, first.point(), groups.size() > 1);
          return new Sweep(title, first.name(), new LoadCurve(log, rows), names.slo());
        })
        .filter(sweep -> sweep.curve.steps().stream().anyMatch(step -> step.p99Ns() != null))
        .sorted(
            Comparator.comparing(Sweep::guarantee, Comparator.reverseOrder())
                .thenComparing(Sweep::title))
        .toList();
  }

  /** Returns a key that is equal for points that differ only in their rate. */
  private static List<Object> key(PointResult measured) {
    Point p = measured.point();
    return List.of(measured.name(), Words.load(p), p.recordBytes(), p.withoutRate().params());
  }

  private static String title(String log, Point point, boolean amongOthers) {
    String arrival = point.arrival().orElse("");
    String records = "records of " + Quantities.size(point.recordBytes());
    return amongOthers ? log + " · " + Phrases.joined(", ", arrival, records) : log;
  }

  @Override
  public String message(List<Sweep> sweeps) {
    Sweep best =
        sweeps.stream()
            .filter(sweep -> sweep.guarantee() == sweeps.getFirst().guarantee())
            .max(Comparator.comparingLong(s -> s.curve().highest().map(Row::rate).orElse(0L)))
            .orElseThrow();
    return best.curve.name() + " " + best.fate();
  }

  @Override
  public Columns<Row> numbers(Sweep sweep) {
    Columns<Row> columns =
        Columns.of(sweep.curve.steps())
            .text("variant", _ -> sweep.title)
            .text("guarantee", _ -> sweep.guarantee().label())
            .number("offered/s", step -> Quantities.rate(step.point().offeredPerSecond()))
            .number(
                "achieved/s",
                step ->
                    Quantities.rate(
                        step.summary().metrics().get(Metric.ACHIEVED_PER_SECOND.label())));
    for (Line line : LINES.reversed()) {
      columns.number(line.statistic.label(), step -> Quantities.time(step.ns(line.statistic)));
    }
    return columns
        .number("longest", step -> Quantities.time(step.ns(Statistic.MAX)))
        .text("status", step -> Words.status(step.summary().worst()));
  }

  @Override
  public Picture picture(List<Sweep> sweeps, AllRuns<Sweep> all) {
    GeneratorFloor floor = GeneratorFloor.of(sweeps.stream().map(Sweep::curve).toList());
    return floor.explainedIn(
        Picture.of(2, sweeps.stream().map(it -> floor.under(plot(it, all.style(it.name()))))));
  }

  private static LinePlot plot(Sweep sweep, SeriesStyle style) {
    Axis rates =
        new Axis(Spacing.FROM_ZERO_OR_LOGARITHMIC, "offered commits/s", Quantities::roundRate);
    String subtitle = "survives " + sweep.guarantee().label();
    LinePlot plot = new LinePlot(sweep.title, subtitle, rates, Axis.latency("response"), HEIGHT);
    for (Line line : LINES) {
      Stream<Spot> spots = sweep.curve.steps().stream().map(it -> spot(sweep, it, line.statistic));
      plot.line(line.statistic.label(), style, line.dash, spots);
    }
    return plot;
  }

  private static Spot spot(Sweep sweep, Row step, Statistic statistic) {
    double rate = step.point().offeredPerSecond();
    Double ns = step.ns(statistic);
    String fate = step.sustained() ? "" : ", " + Words.status(step.summary().worst());
    String tooltip =
        "%s at %s/s: %s %s"
            .formatted(sweep.name, Quantities.rate(rate), statistic.label(), Quantities.time(ns));
    return new Spot(rate, ns, !step.sustained(), tooltip + fate);
  }
}
