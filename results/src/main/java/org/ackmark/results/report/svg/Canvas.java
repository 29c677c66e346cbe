package org.ackmark.results.report.svg;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/**
 * The drawing surface of one SVG chart, filled from top to bottom. Later elements are drawn over
 * earlier elements, and all styling uses CSS classes. Not thread-safe.
 */
public final class Canvas {
  private static final double BROAD = 700;
  private static final double PANEL_GAP = 26;
  private static final double LINE = 16;
  private static final double GAP = 6;

  private final double width;
  private final List<String> names;
  private final List<Element> parts = new ArrayList<>();
  private double height;

  /**
   * Creates an empty canvas.
   *
   * @param width the width in pixels at which text has its natural size
   * @param names the series names; the same list gives the same colours and shapes in every picture
   */
  public Canvas(double width, List<String> names) {
    this.width = width;
    this.names = names;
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

  public boolean broad() {
    return width >= BROAD;
  }

  /** Returns the colour and shape of the series with that name. */
  public SeriesStyle style(String name) {
    return new SeriesStyle(Math.max(0, names.indexOf(name)));
  }

  /** Allocates the next full-width strip of that height. */
  public Frame strip(double height) {
    this.height += height;
    return new Frame(0, this.height - height, width, height);
  }

  /** Draws panels, {@code across} of them per row on a broad canvas and one per row otherwise. */
  public <P> void panels(
      int across, List<P> panels, ToDoubleFunction<P> heights, BiConsumer<P, Frame> panel) {
    int columns = broad() ? across : 1;
    for (int first = 0; first < panels.size(); first += columns) {
      List<P> row = panels.subList(first, Math.min(first + columns, panels.size()));
      List<Frame> places =
          strip(row.stream().mapToDouble(heights).max().orElse(0)).columns(columns, PANEL_GAP);
      for (int i = 0; i < row.size(); i++) {
        panel.accept(row.get(i), places.get(i).high(heights.applyAsDouble(row.get(i))));
      }
    }
  }

  public Element add(Element part) {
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
    return add(Element.of("text", cssClass)).with("x", x).with("y", y).text(text);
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

  /** Draws the x axis: vertical grid lines, the tick labels that fit, and the axis name. */
  public void axisBelow(Frame frame, Scale scale, DoubleFunction<String> words, String name) {
    double widest =
        Math.max(Labels.width(words.apply(scale.min())), Labels.width(words.apply(scale.max())));
    int maxCount = Math.max(4, (int) (frame.width() / (widest + 2 * LINE)));
    axisBelow(frame, scale, scale.ticks(maxCount), words, name);
  }

  public void axisBelow(
      Frame frame, Scale scale, List<Double> ticks, DoubleFunction<String> words, String name) {
    double free = Double.NEGATIVE_INFINITY;
    for (double tick : ticks) {
      double x = frame.x(scale, tick);
      String text = words.apply(tick);
      double half = Labels.width(text) / 2;
      line("grid", x, frame.top(), x, frame.bottom());
      if (x - half >= free) {
        textAround("tick", x, frame.bottom() + LINE, text);
        free = x + half + GAP;
      }
    }
    line("axis", frame.left(), frame.bottom(), frame.right(), frame.bottom());
    textBefore("name", frame.right(), frame.bottom() + 2 * LINE + 1, name);
  }

  /** Draws the y axis: horizontal grid lines with tick labels on the left. */
  public void axisLeft(Frame frame, Scale scale, DoubleFunction<String> words) {
    for (double tick : scale.ticks(Math.max(3, (int) (frame.height() / (2 * LINE))))) {
      double y = frame.y(scale, tick);
      line("grid", frame.left(), y, frame.right(), y);
      textBefore("tick", frame.left() - GAP, y + 4, words.apply(tick));
    }
  }
}
