package org.ackmark.results.show.report.plot;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.show.report.svg.Canvas;
import org.ackmark.results.show.report.svg.Frame;
import org.ackmark.results.show.report.svg.Labels;
import org.ackmark.results.show.report.svg.Shape;
import org.ackmark.results.show.report.svg.SvgPath;

/** The marks of one row of a lane plot, along the axis of its column. Not thread-safe. */
public final class Lane {
  private static final double TICK = 4;
  private static final double MIN_BAR = 2.5;

  private final Axis axis;
  private final List<Mark> marks = new ArrayList<>();
  private final List<Caption> captions = new ArrayList<>();
  private double shift;

  private interface Mark {
    void draw(Area area, double y);
  }

  private record Caption(String cssClass, double x, String text) {}

  Lane(Axis axis) {
    this.axis = axis;
  }

  /** Moves the following marks so many pixels below the middle of the lane. */
  public Lane shifted(double pixels) {
    shift = pixels;
    return this;
  }

  /** Adds a marker. Its tooltip may be null. */
  public Lane mark(Shape shape, String cssClass, double x, double radius, String tooltip) {
    axis.covering(x);
    return add(
        (area, y) -> shape.draw(area.canvas(), cssClass, area.x(x), y, radius).tooltip(tooltip));
  }

  /** Adds a line across the lane, for which the axis does not grow. */
  public Lane tick(String cssClass, double x) {
    return add((area, y) -> Shape.VERTICAL.draw(area.canvas(), cssClass, area.x(x), y, TICK));
  }

  /** Adds a bar, which stays visible if it has no length. Its tooltip may be null. */
  public Lane bar(String cssClass, double from, double to, double thickness, String tooltip) {
    axis.covering(from, to);
    return add((area, y) -> {
      double length = area.x(to) - area.x(from);
      double spare = Math.max(0, MIN_BAR - length) / 2;
      area.canvas()
          .box(cssClass, area.x(from) - spare, y - thickness / 2, length + 2 * spare, thickness)
          .tooltip(tooltip);
    });
  }

  public Lane line(String cssClass, double from, double to) {
    axis.covering(from, to);
    return add((area, y) -> area.canvas().line(cssClass, area.x(from), y, area.x(to), y));
  }

  /** Adds a line with a cross bar at each end, or an arrow where it is infinite. */
  public Lane interval(String cssClass, double from, double to) {
    axis.covering(from, to);
    return add((area, y) -> {
      SvgPath path = SvgPath.from(area.x(from), y).to(area.x(to), y);
      for (double end : new double[] {from, to}) {
        double back = area.x(end) - (Double.isInfinite(end) ? Math.signum(end) * TICK : 0);
        path.jump(back, y - TICK).to(area.x(end), y).to(back, y + TICK);
      }
      area.canvas().path(cssClass, path);
    });
  }

  /** Writes a value after the end of its bar. */
  public Lane value(double x, String text) {
    axis.covering(1.2 * x);
    return add((area, y) -> area.canvas().text("value", area.x(x) + 6, y + 4, text));
  }

  /** Writes a text below a value, unless an earlier caption is in its way. */
  public Lane caption(String cssClass, double x, String text) {
    captions.add(new Caption(cssClass, x, text));
    return this;
  }

  private Lane add(Mark mark) {
    double below = shift;
    marks.add((area, y) -> mark.draw(area, y + below));
    return this;
  }

  void draw(Area area, double y) {
    marks.forEach(mark -> mark.draw(area, y));
    Canvas canvas = area.canvas();
    List<Frame> taken = new ArrayList<>();
    for (Caption caption : captions) {
      String text = Labels.fitted(caption.text, canvas.width() / 2);
      double width = Labels.width(text);
      double left = Math.clamp(area.x(caption.x) - width / 2, 0, canvas.width() - width);
      if (taken.stream()
          .allMatch(it -> it.right() + TICK < left || left + width + TICK < it.left())) {
        taken.add(new Frame(left, y, width, 0));
        canvas.textAround(caption.cssClass, left + width / 2, y + 10, text);
      }
    }
  }
}
