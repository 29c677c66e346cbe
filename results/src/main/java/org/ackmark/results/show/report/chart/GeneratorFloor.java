package org.ackmark.results.show.report.chart;

import java.util.Comparator;
import java.util.List;
import org.ackmark.results.judge.answer.LoadCurve;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spot;

/**
 * The response time that the load generator showed for a log that does no work. Immutable.
 *
 * @param spots the median over the windows of each rate; empty if the run has not measured it
 */
record GeneratorFloor(List<Spot> spots) {
  static GeneratorFloor of(List<LoadCurve> curves) {
    List<Observation> windows =
        curves.stream()
            .flatMap(curve -> curve.steps().stream())
            .flatMap(step -> step.blocks().stream())
            .filter(it -> Metric.RESPONSE_FLOOR_NS.of(it).isPresent())
            .sorted(Comparator.comparingDouble(it -> it.point().offeredPerSecond()))
            .toList();
    return new GeneratorFloor(
        Groups.by(windows, it -> it.point().offeredPerSecond()).values().stream()
            .map(GeneratorFloor::spot)
            .toList());
  }

  private static Spot spot(List<Observation> ofRate) {
    double ns = Quartiles.medianOf(ofRate, it -> Metric.RESPONSE_FLOOR_NS.of(it).orElseThrow());
    return new Spot(ofRate.getFirst().point().offeredPerSecond(), ns);
  }

  LinePlot under(LinePlot plot) {
    return plot.floor("floor", spots);
  }

  Picture explainedIn(Picture picture) {
    if (spots.isEmpty()) {
      return picture;
    }
    double ns = Quartiles.medianOf(spots, Spot::y);
    return picture.note(
        "Floor: the p50 of a log that does no work, about %s.".formatted(Quantities.time(ns)));
  }
}
