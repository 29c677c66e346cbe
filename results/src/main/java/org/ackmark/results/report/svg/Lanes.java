package org.ackmark.results.report.svg;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.ackmark.results.summary.Groups;

/**
 * Lays out a chart as groups of horizontal rows, spaced so that labels do not overlap. On narrow
 * screens, each label is placed above its row's markers. Immutable.
 *
 * @param <R> the type of a row
 */
public final class Lanes<R> {
  /** The distance from the edge of a band to its text. */
  public static final double INSET = 10;

  /** Room for the title above the bands. */
  public static final double HEAD = 26;

  /** Room for the axis below them. */
  public static final double AXIS = 44;

  private static final double NAME = 24;
  private static final double END = 4;
  private static final double GAP = 8;
  private static final double LANE = 25;
  private static final double WORDS = 20;

  private final List<Band<R>> bands;
  private final boolean above;
  private final double marks;
  private final double lane;

  /** Rows under a common name, which may be empty. */
  public record Band<R>(String name, List<R> rows) {}

  /** A row with the y coordinates of its marks and its label. */
  public record Lane<R>(R row, double y, double words) {}

  /** Creates the layout; {@code above} puts labels above the marks instead of beside them. */
  public Lanes(List<Band<R>> bands, boolean above) {
    this(bands, above, LANE);
  }

  /** Creates the layout with the given height for the marks of a row. */
  public Lanes(List<Band<R>> bands, boolean above, double marks) {
    this.bands = bands;
    this.above = above;
    this.marks = marks;
    this.lane = above ? WORDS + marks : marks;
  }

  /** Groups rows into bands by name. */
  public static <R> List<Band<R>> bands(List<R> rows, Function<R, String> name) {
    return Groups.by(rows, name).entrySet().stream()
        .map(e -> new Band<>(e.getKey(), e.getValue()))
        .toList();
  }

  public double height() {
    return bands.stream().mapToDouble(this::height).sum();
  }

  /** Returns the height including title and axis. */
  public double panelHeight() {
    return HEAD + height() + AXIS;
  }

  private double height(Band<R> band) {
    return (band.name.isEmpty() ? 0 : NAME) + band.rows.size() * lane + END + GAP;
  }

  /** Draws the backgrounds of the bands. Call it before drawing anything else. */
  public void grounds(Canvas canvas, Frame place) {
    double y = place.top();
    for (Band<R> band : bands) {
      canvas.box("band", place.left(), y, place.width(), height(band) - GAP).with("rx", 6);
      y += height(band);
    }
  }

  /** Draws the names of the bands. */
  public void names(Canvas canvas, Frame place) {
    double y = place.top();
    for (Band<R> band : bands) {
      String name = Labels.fitted(band.name, place.width() - INSET);
      canvas.text("bandname inband", place.left() + INSET, y + 17, name);
      y += height(band);
    }
  }

  /** Returns the position of each row. */
  public List<Lane<R>> rows(Frame place) {
    List<Lane<R>> lanes = new ArrayList<>();
    double y = place.top();
    for (Band<R> band : bands) {
      double middle = y + lane - marks / 2 + (band.name.isEmpty() ? 0 : NAME);
      for (R row : band.rows) {
        lanes.add(new Lane<>(row, middle, above ? middle - marks / 2 - 3 : middle + 4));
        middle += lane;
      }
      y += height(band);
    }
    return lanes;
  }

  /**
   * Writes a label after a mark if there is room, else before it, truncated to fit.
   *
   * @param left the left edge of the mark
   * @param right the right edge of the mark
   */
  public static void beside(
      Canvas canvas,
      String cssClass,
      Frame frame,
      double left,
      double right,
      double y,
      String text) {
    double after = frame.right() + INSET - right;
    double before = left - frame.left() + INSET;
    if (after >= Labels.width(text) || after >= before) {
      canvas.text(cssClass, right + 7, y + 4, Labels.fitted(text, after));
    } else {
      canvas.textBefore(cssClass, left - 7, y + 4, Labels.fitted(text, before));
    }
  }
}
