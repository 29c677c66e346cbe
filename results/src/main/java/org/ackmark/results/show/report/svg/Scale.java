package org.ackmark.results.show.report.svg;

import java.util.List;

/**
 * A chart axis scale. Maps data values to positions from 0 to 1, and chooses round values for
 * ticks. Immutable.
 */
public sealed interface Scale permits LinearScale, LogScale {
  double min();

  double max();

  /** Returns the position of a value, clamped to 0 at the minimum and 1 at the maximum. */
  double place(double value);

  /** Returns ascending round values within the scale, no more than {@code maxCount} if possible. */
  List<Double> ticks(int maxCount);
}
