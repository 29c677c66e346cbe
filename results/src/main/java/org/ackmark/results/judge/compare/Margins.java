package org.ackmark.results.judge.compare;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Point;
import org.ackmark.results.store.StoredRun;

/**
 * Supplies the largest change that a regression check tolerates for each benchmark and metric. The
 * value is set by the user or left at its default, and may be widened for rounded scores.
 */
@FunctionalInterface
public interface Margins {
  Margin of(Point point, Metric metric);

  static Margins all(Margin margin) {
    return (point, metric) -> margin;
  }

  /** Returns margins with which the rounding of these runs' scores decides no verdict. */
  default Margins forRounding(List<StoredRun> runs) {
    Map<Point, Double> errors = new HashMap<>();
    runs.stream()
        .flatMap(run -> run.observations().stream())
        .forEach(it ->
            Metric.ROUNDING_PERCENT
                .of(it)
                .ifPresent(error -> errors.merge(it.point(), error, Math::max)));
    return (point, metric) -> of(point, metric).forRounding(errors.getOrDefault(point, 0.0));
  }
}
