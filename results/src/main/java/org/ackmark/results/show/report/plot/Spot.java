package org.ackmark.results.show.report.plot;

/**
 * A point of a line plot.
 *
 * @param y its value; a point whose value is null is left out
 * @param hollow whether it did not run as intended
 * @param tooltip the tooltip of its marker; null if it has no marker
 */
public record Spot(double x, Number y, boolean hollow, String tooltip) {
  public Spot(double x, Number y) {
    this(x, y, false, null);
  }

  double value() {
    return y.doubleValue();
  }
}
