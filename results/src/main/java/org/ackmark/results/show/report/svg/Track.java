package org.ackmark.results.show.report.svg;

import java.util.function.DoubleFunction;

/**
 * Draws one row's values on a scale that a column of a table shares. Positions are percentages, so
 * that a drawing takes the width of its cell and its text does not shrink. Immutable.
 */
public record Track(Scale scale) {
  private static final int MAX_TICKS = 3;

  /** Returns an empty drawing with grid lines. */
  public Element grid() {
    Element drawing = drawing();
    for (double tick : scale.ticks(MAX_TICKS)) {
      drawing.add(span("rail", tick, tick).with("y1", "0").with("y2", "100%"));
    }
    return drawing;
  }

  /** Returns the labels of the grid lines. */
  public Element axis(DoubleFunction<String> label) {
    Element drawing = drawing();
    for (double tick : scale.ticks(MAX_TICKS)) {
      drawing.add(
          Element.of("text", "tick").with("x", x(tick)).with("y", "75%").text(label.apply(tick)));
    }
    return drawing;
  }

  public Element span(String cssClass, double from, double to) {
    return Element.of("line", cssClass)
        .with("x1", x(from))
        .with("x2", x(to))
        .with("y1", "50%")
        .with("y2", "50%");
  }

  public Element dot(String cssClass, double value) {
    return Element.of("circle", cssClass)
        .with("cx", x(value))
        .with("cy", "50%")
        .with("r", "0.27em");
  }

  /** Screen readers skip it, because its values stand beside it as text. */
  private static Element drawing() {
    return Element.of("svg").with("aria-hidden", "true");
  }

  private String x(double value) {
    return SvgPath.text(100 * scale.place(value)) + "%";
  }
}
