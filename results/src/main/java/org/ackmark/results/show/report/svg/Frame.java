package org.ackmark.results.show.report.svg;

import java.util.List;
import java.util.stream.IntStream;

/** The rectangular plot area of a chart, in pixels, excluding the axis labels. */
public record Frame(double left, double top, double width, double height) {
  public double right() {
    return left + width;
  }

  public double bottom() {
    return top + height;
  }

  /** Returns this frame with insets on the left and right. */
  public Frame within(double atLeft, double atRight) {
    return new Frame(left + atLeft, top, width - atLeft - atRight, height);
  }

  /** Returns this frame with insets at the top and bottom. */
  public Frame between(double above, double below) {
    return new Frame(left, top + above, width, height - above - below);
  }

  /** Returns this frame, moved up or down to that top. */
  public Frame at(double top) {
    return new Frame(left, top, width, height);
  }

  public Frame high(double height) {
    return new Frame(left, top, width, height);
  }

  public List<Frame> columns(int count, double gap) {
    double own = (width - (count - 1) * gap) / count;
    return IntStream.range(0, count)
        .mapToObj(i -> new Frame(left + i * (own + gap), top, own, height))
        .toList();
  }
}
