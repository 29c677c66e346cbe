package org.ackmark.results.show.report.chart;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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

  /** A percentile, the name of its metric, and the dash style of its line. */
  private record Line(String name, String metric, String dash) {
    Double ns(PointResult step) {
      return step.summary().metrics().get(metric);
    }
  }

  private static final Line P99 = new Line("p99", Metric.RESPONSE_P99_NS.label(), "");
  private static final List<Line> LINES =
      List.of(
          new Line("p99.9", Metric.RESPONSE_P999_NS.label(), "dotted"),
          P99,
          new Line("p50", Metric.RESPONSE_P50_NS.label(), "dashed"));

  /** The points of one variant, by rising rate. */
  record Sweep(String title, String log, List<PointResult> steps, Slo slo) {
    String name() {
      return steps.getFirst().name();
    }

    Guarantee guarantee() {
      return steps.getFirst().guarantee();
    }

    LoadCurve curve() {
      return new LoadCurve(log, steps.stream().map(LoadChart::row).toList());
    }

    String fate() {
      boolean puts = steps.getFirst().point().usesStore();
      String unit = puts ? "puts/s into the store" : "commits/s";
      Optional<String> held =
          curve()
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
          curve()
              .lowerMiss()
              .map(it -> " after a miss at " + Quantities.rate(it.rate()) + "/s")
              .orElse("");
      Optional<String> missed = curve().firstMiss(slo);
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

  private static Row row(PointResult step) {
    return new Row(step.summary(), step.all());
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
          String log = names.of(steps.getFirst().point());
          return new Sweep(
              title(log, steps.getFirst(), groups.size() > 1), log, steps, names.slo());
        })
        .filter(sweep -> sweep.steps.stream().anyMatch(step -> P99.ns(step) != null))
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

  private static String title(String log, PointResult measured, boolean amongOthers) {
    String arrival = measured.point().arrival().orElse("");
    String records = "records of " + Quantities.size(measured.point().recordBytes());
    return amongOthers ? log + " · " + Phrases.joined(", ", arrival, records) : log;
  }

  @Override
  public String message(List<Sweep> sweeps) {
    Sweep best =
        sweeps.stream()
            .filter(sweep -> sweep.guarantee() == sweeps.getFirst().guarantee())
            .max(Comparator.comparingLong(s -> s.curve().highest().map(Row::rate).orElse(0L)))
            .orElseThrow();
    return best.log + " " + best.fate();
  }

  @Override
  public Columns<PointResult> numbers(Sweep sweep) {
    Columns<PointResult> columns =
        Columns.of(sweep.steps)
            .text("variant", _ -> sweep.title)
            .text("guarantee", _ -> sweep.guarantee().label())
            .number("offered/s", step -> Quantities.rate(step.offeredPerSecond()))
            .number(
                "achieved/s",
                step ->
                    Quantities.rate(
                        step.summary().metrics().get(Metric.ACHIEVED_PER_SECOND.label())));
    LINES.reversed().forEach(line -> columns.number(line.name, s -> Quantities.time(line.ns(s))));
    return columns
        .number(
            "longest",
            s -> Quantities.time(s.summary().metrics().get(Metric.RESPONSE_MAX_NS.label())))
        .text("status", step -> Words.status(step.summary().worst()));
  }

  @Override
  public Picture picture(List<Sweep> sweeps, AllRuns<Sweep> all) {
    return Picture.of(2, sweeps.stream().map(sweep -> plot(sweep, all.style(sweep.name()))));
  }

  private static LinePlot plot(Sweep sweep, SeriesStyle style) {
    Axis rates =
        new Axis(Spacing.FROM_ZERO_OR_LOGARITHMIC, "offered commits/s", Quantities::roundRate);
    String subtitle = "survives " + sweep.guarantee().label();
    LinePlot plot = new LinePlot(sweep.title, subtitle, rates, Axis.latency("response"), HEIGHT);
    for (Line line : LINES) {
      plot.line(line.name, style, line.dash, sweep.steps.stream().map(step -> spot(line, step)));
    }
    return plot;
  }

  private static Spot spot(Line line, PointResult step) {
    boolean held = row(step).sustained();
    String tooltip =
        "%s at %s/s: %s %s%s"
            .formatted(
                step.name(),
                Quantities.rate(step.offeredPerSecond()),
                line.name,
                Quantities.time(line.ns(step)),
                held ? "" : ", " + Words.status(step.summary().worst()));
    return new Spot(step.offeredPerSecond(), line.ns(step), !held, tooltip);
  }
}
