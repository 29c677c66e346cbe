package org.ackmark.results.compare;

import org.ackmark.results.Metric;
import org.ackmark.results.Point;

/**
 * Supplies the regression tolerance (margin) for each benchmark and metric, from a calibration, the
 * user or the default.
 */
@FunctionalInterface
public interface Margins {
  Margin of(Point point, Metric metric);

  static Margins all(Margin margin) {
    return (point, metric) -> margin;
  }
}
