package org.ackmark.results.report.svg;

/**
 * The colour and marker shape of one data series in a chart. Series differ by colour and by shape,
 * never by colour alone.
 */
public record SeriesStyle(int index) {
  private static final int COLOURS = 6;
  private static final double SIDE = 0.9;
  private static final double SPIRE = 1.25;

  /**
   * The corners of each shape around its centre, for a radius of 1. Shape 0 is a circle instead.
   */
  private static final double[][] POLYGONS = {
    {-SIDE, -SIDE, SIDE, -SIDE, SIDE, SIDE, -SIDE, SIDE},
    {0, -SPIRE, SPIRE, 0, 0, SPIRE, -SPIRE, 0},
    {0, -SPIRE, SPIRE, SIDE, -SPIRE, SIDE},
    {0, SPIRE, SPIRE, -SIDE, -SPIRE, -SIDE},
    {-SPIRE, 0, SIDE, -SPIRE, SIDE, SPIRE},
    {SPIRE, 0, -SIDE, -SPIRE, -SIDE, SPIRE},
  };

  public String colour() {
    return "c" + index % COLOURS;
  }

  /** Draws the shape at a position; {@code hollow} marks a point that did not run as intended. */
  public Element mark(Canvas canvas, double x, double y, double radius, boolean hollow) {
    String cssClass = "mark " + colour() + (hollow ? " hollow" : "");
    int shape = index % (POLYGONS.length + 1); // with six colours, 42 distinct styles
    if (shape == 0) {
      return canvas.circle(cssClass, x, y, radius);
    }
    double[] corners = POLYGONS[shape - 1];
    SvgPath outline = new SvgPath();
    for (int i = 0; i < corners.length; i += 2) {
      outline.through(x + radius * corners[i], y + radius * corners[i + 1]);
    }
    return canvas.path(cssClass, outline.closed());
  }
}
