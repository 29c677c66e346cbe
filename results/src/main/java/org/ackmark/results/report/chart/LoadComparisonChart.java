package org.ackmark.results.report.chart;

import java.util.List;
import org.ackmark.results.Quantities;
import org.ackmark.results.Status;
import org.ackmark.results.answer.LoadCurve;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.Plot;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.text.Columns;

/** Draws the p99 of several logs against the offered rate, in one plot. */
final class LoadComparisonChart extends Chart<LoadCurve> {
  private static final double HEIGHT = 340;

  LoadComparisonChart() {
    super(
        "loads",
        "Response time against throughput",
        "Each line is a log, and each marker one measurement at an offered rate. Hollow markers"
            + " were not sustained, or were disturbed. Both axes are logarithmic.");
  }

  @Override
  public List<LoadCurve> panels(RunView run) {
    List<LoadCurve> curves = LoadCurve.of(run.observations());
    return curves.size() > 1 && run.tuned().isEmpty() ? curves : List.of();
  }

  @Override
  public String message(List<LoadCurve> curves) {
    return LoadCurve.comparison(curves).orElseThrow().replaceFirst("\\.$", "");
  }

  @Override
  public Columns<Summary> numbers(LoadCurve curve) {
    return Columns.of(curve.steps())
        .text("log", _ -> curve.name())
        .number("offered/s", step -> Quantities.rate(step.point().offeredPerSecond()))
        .number("p99", step -> Quantities.time(LoadCurve.p99Ns(step)))
        .text("status", step -> Words.status(step.worst()));
  }

  @Override
  public void draw(List<LoadCurve> curves, List<LoadCurve> ofAllRuns, Canvas canvas) {
    List<Summary> all = ofAllRuns.stream().flatMap(curve -> curve.steps().stream()).toList();
    Plot plot =
        new Plot(
                canvas,
                canvas.strip(HEIGHT),
                "p99 response time",
                "",
                Plot.roomFor(curves.stream().map(LoadCurve::name), canvas.width()),
                LogScale.around(all.stream().map(step -> step.point().offeredPerSecond())),
                LogScale.around(all.stream().map(LoadCurve::p99Ns)))
            .up(Quantities::exactTime)
            .across(Quantities::roundRate, "offered commits/s");
    for (LoadCurve curve : curves) {
      plot.line(
          curve.name(),
          canvas.style(curve.name()),
          "",
          curve.steps().stream()
              .filter(step -> LoadCurve.p99Ns(step) != null)
              .map(LoadComparisonChart::spot)
              .toList());
    }
    plot.names();
  }

  private static Plot.Spot spot(Summary step) {
    String tooltip = step.point().title() + ": p99 " + Quantities.time(LoadCurve.p99Ns(step));
    return new Plot.Spot(
        step.point().offeredPerSecond(), LoadCurve.p99Ns(step), step.mark() != Status.OK, tooltip);
  }
}
