package org.ackmark.results.show.report.svg;

import java.util.ArrayList;
import java.util.List;

/**
 * The drawing surface of one SVG chart, filled from top to bottom. Later elements are drawn over
 * earlier elements, and all styling uses CSS classes. Not thread-safe.
 */
public final class Canvas {
  private static final double BROAD = 700;

  private final double width;
  private final List<Element> parts = new ArrayList<>();
  private double height;

  /** Creates an empty canvas, at whose width in pixels text has its natural size. */
  public Canvas(double width) {
    this.width = width;
  }

  /**
   * Returns the picture.
   *
   * @param id an id that is unique in the page
   * @param title its message, for screen readers
   * @param description its visual description, for screen readers
   */
  public Element drawing(String id, String title, String description) {
    return Element.of("svg")
        .with("viewBox", "0 0 " + SvgPath.text(width) + " " + SvgPath.text(height))
        .with("width", width)
        .with("height", height)
        .with("overflow", "visible") // labels are wider where the style sheet is blocked
        .with("role", "img")
        .with("aria-labelledby", id + "-t " + id + "-d")
        .add(Element.of("title").with("id", id + "-t").text(title))
        .add(Element.of("desc").with("id", id + "-d").text(description))
        .add(parts);
  }

  public double width() {
    return width;
  }

  public static boolean isBroad(double width) {
    return width >= BROAD;
  }

  /** Allocates the next full-width strip of that height. */
  public Frame strip(double height) {
    this.height += height;
    return new Frame(0, this.height - height, width, height);
  }

  private Element add(Element part) {
    parts.add(part);
    return part;
  }

  public Element line(String cssClass, double x1, double y1, double x2, double y2) {
    return path(cssClass, SvgPath.from(x1, y1).to(x2, y2));
  }

  /** Draws a rectangle, at least a tenth of a pixel in each direction. */
  public Element box(String cssClass, double x, double y, double width, double height) {
    return add(Element.of("rect", cssClass))
        .with("x", x)
        .with("y", y)
        .with("width", Math.max(0.1, width))
        .with("height", Math.max(0.1, height));
  }

  public Element circle(String cssClass, double x, double y, double radius) {
    return add(Element.of("circle", cssClass)).with("cx", x).with("cy", y).with("r", radius);
  }

  public Element path(String cssClass, SvgPath path) {
    Element drawn = add(Element.of("path", cssClass)).with("d", path.data());
    PlainStroke.addTo(drawn, cssClass);
    return drawn;
  }

  public Element text(String cssClass, double x, double y, String text) {
    Element element = Element.of("text", cssClass).with("x", x).with("y", y).text(text);
    return text.isEmpty() ? element : add(element);
  }

  public Element textBefore(String cssClass, double x, double y, String text) {
    return text(cssClass, x, y, text).with("text-anchor", "end");
  }

  public Element textAround(String cssClass, double x, double y, String text) {
    return text(cssClass, x, y, text).with("text-anchor", "middle");
  }

  /** Draws the title of a panel, truncated to fit. */
  public void title(Frame panel, String title) {
    text("panel", panel.left(), panel.top() + 14, Labels.fitted(title, panel.width()));
  }
}
