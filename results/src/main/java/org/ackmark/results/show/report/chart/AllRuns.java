package org.ackmark.results.show.report.chart;

import java.util.List;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;

/**
 * What the runs of a page have in common, so that a chart looks the same for each.
 *
 * @param panels the panels that one chart shows of all runs
 * @param names the names of all measured logs
 */
public record AllRuns<P>(List<P> panels, List<String> names) {
  public static <P> AllRuns<P> of(List<P> panels, List<RunView> runs) {
    return new AllRuns<>(
        panels,
        runs.stream()
            .flatMap(run -> run.points().stream())
            .map(PointResult::name)
            .distinct()
            .sorted()
            .toList());
  }

  /** Returns the colour and shape that a log has in every chart. */
  SeriesStyle style(String name) {
    return new SeriesStyle(Math.max(0, names.indexOf(name)));
  }
}
