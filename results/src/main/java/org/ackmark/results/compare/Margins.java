package org.ackmark.results.compare;

import org.ackmark.results.Metric;
import org.ackmark.results.Point;

/**
 * Supplies the largest change that a regression check tolerates for each benchmark and metric. The
 * value is calibrated for the machine, set by the user, or left at its default.
 */
@FunctionalInterface
public interface Margins {
  Margin of(Point point, Metric metric);

  static Margins all(Margin margin) {
    return (point, metric) -> margin;
  }
}
