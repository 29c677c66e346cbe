package org.ackmark.results.show.report.svg;

/** Builds an SVG path point by point. Not thread-safe. */
public final class SvgPath {
  private final StringBuilder data = new StringBuilder();

  public SvgPath() {}

  public static SvgPath from(double x, double y) {
    return new SvgPath().jump(x, y);
  }

  public SvgPath jump(double x, double y) {
    return append('M', x, y);
  }

  public SvgPath to(double x, double y) {
    return append('L', x, y);
  }

  /** Draws a line to the point, or starts the path there if it is empty. */
  public SvgPath through(double x, double y) {
    return empty() ? jump(x, y) : to(x, y);
  }

  /** Goes to the point sideways and then up or down, or starts the path there if it is empty. */
  public SvgPath step(double x, double y) {
    if (empty()) {
      return jump(x, y);
    }
    data.append('H').append(text(x)).append('V').append(text(y));
    return this;
  }

  /** Adds a dot, which a round line cap makes visible. */
  public SvgPath dot(double x, double y) {
    jump(x, y);
    data.append("h0");
    return this;
  }

  public SvgPath box(double x, double y, double width, double height) {
    return jump(x, y).to(x + width, y).to(x + width, y + height).to(x, y + height).closed();
  }

  public SvgPath closed() {
    data.append('Z');
    return this;
  }

  public boolean empty() {
    return data.isEmpty();
  }

  String data() {
    return data.toString();
  }

  private SvgPath append(char command, double x, double y) {
    data.append(command).append(text(x)).append(' ').append(text(y));
    return this;
  }

  /** Formats a length to a tenth of a pixel; more digits are invisible and make files big. */
  static String text(double pixels) {
    if (!Double.isFinite(pixels)) {
      throw new IllegalArgumentException("pixels=" + pixels + ", must be finite");
    }
    long tenths = Math.round(pixels * 10);
    String whole = (tenths < 0 ? "-" : "") + Math.abs(tenths) / 10;
    return tenths % 10 == 0 ? whole : whole + "." + Math.abs(tenths) % 10;
  }
}
