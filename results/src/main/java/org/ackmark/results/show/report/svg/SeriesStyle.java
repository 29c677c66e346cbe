package org.ackmark.results.show.report.svg;

import java.util.EnumSet;
import java.util.List;

/**
 * The colour and marker shape of one data series in a chart. Series differ by colour and by shape,
 * never by colour alone.
 */
public record SeriesStyle(int index) {
  private static final int COLOURS = 6;

  /** With six colours, these give 42 distinct styles. */
  private static final List<Shape> SHAPES = List.copyOf(EnumSet.range(Shape.CIRCLE, Shape.RIGHT));

  public String colour() {
    return "c" + index % COLOURS;
  }

  public Shape shape() {
    return SHAPES.get(index % SHAPES.size());
  }

  /** Returns the classes of a marker; {@code hollow} marks a point that did not run as intended. */
  public String marker(boolean hollow) {
    return "mark " + colour() + (hollow ? " hollow" : "");
  }
}
