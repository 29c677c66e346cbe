package org.ackmark.results.report.chart;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;
import org.ackmark.results.Status;
import org.ackmark.results.answer.LoadCurve;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.Plot;
import org.ackmark.results.report.svg.SeriesStyle;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Columns;
import org.ackmark.results.tradeoff.LoadNames;

/** Draws the p99 of several logs against the offered rate, in one plot with the objective. */
final class LoadComparisonChart extends Chart<LoadComparisonChart.Curves> {
  private static final double HEIGHT = 340;
  private static final Pattern P99_BOUND = Pattern.compile("p99<=?([0-9.]+)(ns|us|ms|s)\\b");
  private static final List<String> UNITS = List.of("ns", "us", "ms", "s");

  /** The lines of one run, with the objective's bound on the p99 if it has one. */
  record Curves(List<LoadCurve> all, Optional<Double> objectiveNs, String sentence) {
    Stream<Summary> steps() {
      return all.stream().flatMap(curve -> curve.steps().stream());
    }
  }

  private record Step(String name, Summary summary) {}

  LoadComparisonChart() {
    super(
        "loads",
        "Response time against throughput",
        "Each line is a log, and each marker the median at an offered rate. Hollow markers were"
            + " not sustained, or were disturbed. Both axes are logarithmic.");
  }

  @Override
  public List<Curves> panels(RunView run) {
    LoadNames names = LoadNames.of(run.run().profile(), run.observations());
    List<LoadCurve> curves = LoadCurve.of(names, run.observations());
    Optional<Double> objectiveNs = p99BoundNs(run.run().profile().path("slo").asText());
    return LoadCurve.comparison(names, run.observations())
        .or(() -> objectiveNs.filter(_ -> !curves.isEmpty()).map(_ -> "The p99 and its objective"))
        .filter(_ -> run.tuned().isEmpty())
        .map(sentence -> new Curves(curves, objectiveNs, sentence))
        .stream()
        .toList();
  }

  /** Reads a stored objective such as {@code p99<2ms,max<50ms}. */
  static Optional<Double> p99BoundNs(String objective) {
    return P99_BOUND
        .matcher(objective)
        .results()
        .map(it -> Double.parseDouble(it.group(1)) * Math.pow(1000, UNITS.indexOf(it.group(2))))
        .min(Double::compare);
  }

  @Override
  public String message(List<Curves> panels) {
    return panels.getFirst().sentence.replaceFirst("\\.$", "");
  }

  @Override
  public Columns<?> numbers(Curves curves) {
    return Columns.of(
            curves.all.stream()
                .flatMap(curve -> curve.steps().stream().map(it -> new Step(curve.name(), it)))
                .toList())
        .text("log", Step::name)
        .number("offered/s", step -> Quantities.rate(step.summary.point().offeredPerSecond()))
        .number("p99", step -> Quantities.time(LoadCurve.p99Ns(step.summary)))
        .text("status", step -> Words.status(step.summary.worst()));
  }

  @Override
  public void draw(List<Curves> panels, List<Curves> ofAllRuns, Canvas canvas) {
    List<LoadCurve> curves = panels.getFirst().all;
    Optional<Double> objectiveNs = panels.getFirst().objectiveNs;
    List<Summary> all = ofAllRuns.stream().flatMap(Curves::steps).toList();
    Plot plot =
        new Plot(
                canvas,
                canvas.strip(HEIGHT),
                "p99 response time",
                "",
                Plot.roomFor(curves.stream().map(LoadCurve::name), canvas.width()),
                LogScale.around(all.stream().map(step -> step.point().offeredPerSecond())),
                LogScale.around(
                    Stream.concat(all.stream().map(LoadCurve::p99Ns), objectiveNs.stream())))
            .up(Quantities::exactTime)
            .across(Quantities::roundRate, "offered commits/s");
    objectiveNs.ifPresent(ns -> {
      double y = plot.y(ns);
      canvas.line("frontier", plot.frame().left(), y, plot.frame().right(), y);
      canvas.text("label", plot.frame().left() + 6, y - 6, "objective " + Quantities.exactTime(ns));
    });
    for (LoadCurve curve : curves) {
      plot.line(
          curve.name(),
          new SeriesStyle(curves.indexOf(curve)),
          "",
          curve.steps().stream()
              .filter(step -> LoadCurve.p99Ns(step) != null)
              .map(step -> spot(curve.name(), step))
              .toList());
    }
    plot.names();
  }

  private static Plot.Spot spot(String name, Summary step) {
    String tooltip =
        name + step.point().offeredWords() + ": p99 " + Quantities.time(LoadCurve.p99Ns(step));
    return new Plot.Spot(
        step.point().offeredPerSecond(), LoadCurve.p99Ns(step), step.mark() != Status.OK, tooltip);
  }
}
