package org.ackmark.results.show.report.svg;

import java.util.Arrays;
import java.util.List;

/** The outline of a marker, or of a sample in a legend. */
@SuppressWarnings("ImmutableEnumChecker") // the list is unmodifiable
public enum Shape {
  CIRCLE(),
  SQUARE(-0.9, -0.9, 0.9, -0.9, 0.9, 0.9, -0.9, 0.9),
  DIAMOND(0, -1.25, 1.25, 0, 0, 1.25, -1.25, 0),
  UP(0, -1.25, 1.25, 0.9, -1.25, 0.9),
  DOWN(0, 1.25, 1.25, -0.9, -1.25, -0.9),
  LEFT(-1.25, 0, 0.9, -1.25, 0.9, 1.25),
  RIGHT(1.25, 0, -0.9, -1.25, -0.9, 1.25),
  /** A line without length, which its cap makes visible. */
  DOT(0, 0, 0, 0),
  HORIZONTAL(-2, 0, 2, 0),
  VERTICAL(0, -1, 0, 1);

  /** The x and y of each corner around the centre, for a radius of 1. */
  private final List<Double> corners;

  Shape(double... corners) {
    this.corners = Arrays.stream(corners).boxed().toList();
  }

  public Element draw(Canvas canvas, String cssClass, double x, double y, double radius) {
    if (this == CIRCLE) {
      return canvas.circle(cssClass, x, y, radius);
    }
    SvgPath outline = new SvgPath();
    for (int i = 0; i < corners.size(); i += 2) {
      outline.through(x + radius * corners.get(i), y + radius * corners.get(i + 1));
    }
    return canvas.path(cssClass, corners.size() > 4 ? outline.closed() : outline);
  }
}
