package org.ackmark.results.show.report.plot;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.ackmark.results.show.report.svg.Canvas;
import org.ackmark.results.show.report.svg.Frame;
import org.ackmark.results.show.report.svg.Labels;
import org.ackmark.results.show.report.svg.Scale;

/** The rectangle of a plot on a canvas, with the scales that turn its values into pixels. */
record Area(Canvas canvas, Frame frame, Scale across, Scale up) {
  /** The height of a line of text. */
  static final double LINE = 16;

  private static final double GAP = 6;
  private static final int USUAL_TICKS = 8;

  double x(double value) {
    return frame.left() + frame.width() * across.place(value);
  }

  double y(double value) {
    return frame.bottom() - frame.height() * up.place(value);
  }

  /** Returns the height of the labels and the name of a horizontal axis. */
  static double below(Axis axis) {
    return (axis.name().isEmpty() ? 2 : 3) * LINE + GAP / 2;
  }

  /** Returns how far a label can reach beyond the end of a horizontal axis. */
  static double overhang(Axis axis) {
    return axis.labelWidth(USUAL_TICKS) / 2;
  }

  /** Returns the width of the labels of a vertical axis of that height. */
  static double beside(Axis axis, double height) {
    return axis.labelWidth(levels(height)) + GAP;
  }

  private static int levels(double height) {
    return (int) (height / (2 * LINE));
  }

  /** Draws vertical grid lines and, if it is labelled, the axis' name and the labels that fit. */
  void axisBelow(Axis axis, boolean labelled) {
    int maxCount = (int) (frame.width() / (2 * overhang(axis) + 2 * LINE));
    double free = Double.NEGATIVE_INFINITY;
    for (Map.Entry<Double, String> tick : axis.labels(maxCount).entrySet()) {
      double half = Labels.width(tick.getValue()) / 2;
      double x = x(tick.getKey());
      rule("grid", tick.getKey());
      if (labelled && x - half >= free) {
        canvas.textAround("tick", x, frame.bottom() + LINE, tick.getValue());
        free = x + half + GAP;
      }
    }
    canvas.line("axis", frame.left(), frame.bottom(), frame.right(), frame.bottom());
    if (labelled) {
      canvas.textBefore("name", frame.right(), frame.bottom() + 2 * LINE + 1, axis.name());
    }
  }

  void axisLeft(Axis axis) {
    axis.labels(levels(frame.height()))
        .forEach((tick, label) -> {
          level("grid", tick);
          canvas.textBefore("tick", frame.left() - GAP, y(tick) + 4, label);
        });
  }

  void rule(String cssClass, double x) {
    canvas.line(cssClass, x(x), frame.top(), x(x), frame.bottom());
  }

  void level(String cssClass, double y) {
    canvas.line(cssClass, frame.left(), y(y), frame.right(), y(y));
  }

  /** Writes texts above their values, moved apart and into the canvas. */
  void above(String cssClass, SortedMap<Double, String> texts) {
    double width = Math.min(Labels.BOLD * Labels.widest(texts.values().stream()), canvas.width());
    List<Double> wished = texts.keySet().stream().map(this::x).toList();
    Iterator<Double> places =
        Labels.apart(wished, width + GAP, width / 2, canvas.width() - width / 2).iterator();
    for (String text : texts.values()) {
      canvas.textAround(
          cssClass, places.next(), frame.top() - GAP, Labels.fitted(text, canvas.width()));
    }
  }
}
