package org.ackmark.results.show.report.chart;

import java.util.List;
import org.ackmark.results.judge.answer.LoadCurve;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;

/**
 * The response time that the load generator showed for a log that does no work. Immutable.
 *
 * @param windows those that have measured it; each has so few records that only their median counts
 */
record GeneratorFloor(List<Observation> windows) {
  static GeneratorFloor of(List<LoadCurve> curves) {
    return new GeneratorFloor(
        curves.stream()
            .flatMap(curve -> curve.steps().stream())
            .flatMap(step -> step.blocks().stream())
            .filter(it -> Metric.RESPONSE_FLOOR_NS.of(it).isPresent())
            .toList());
  }

  private double ns() {
    return Quartiles.medianOf(windows, it -> Metric.RESPONSE_FLOOR_NS.of(it).orElseThrow());
  }

  /** Draws it up to the highest rate at which it was measured. */
  LinePlot under(LinePlot plot) {
    windows.stream()
        .mapToDouble(it -> it.point().offeredPerSecond())
        .max()
        .ifPresent(rate -> plot.floor("floor", rate, ns()));
    return plot;
  }

  Picture explainedIn(Picture picture) {
    return windows.isEmpty()
        ? picture
        : picture.note(
            "Floor: the p50 of a log that does no work, about %s."
                .formatted(Quantities.time(ns())));
  }
}
