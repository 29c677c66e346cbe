package org.ackmark.results.report.svg;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;

/**
 * An x-y line plot that labels each line at its end, without overlapping labels. Not thread-safe.
 */
public final class Plot {
  private static final double HEAD = 26;
  private static final double HIGH_HEAD = 42;
  private static final double AXIS = 52;
  private static final double LEFT = 58;
  private static final double LINE = 14;
  private static final double BIG = 3.5;
  private static final double SMALL = 2.6;

  /** A line with more marks than this gets small ones. */
  private static final int MANY = 12;

  private final Canvas canvas;
  private final Frame frame;
  private final double names;
  private final Scale across;
  private final Scale up;
  private final List<End> ends = new ArrayList<>();

  /**
   * A point of a line.
   *
   * @param hollow whether it did not run as intended
   * @param tooltip the tooltip of its mark; null if it has no mark
   */
  public record Spot(double x, double y, boolean hollow, String tooltip) {}

  /** The lowest and the highest of the values that a point sums up. */
  public record Spread(double x, double low, double high) {}

  private record End(String name, SeriesStyle style, double x, double y) {}

  /** Creates a plot below its title, with {@code names} pixels for the names on the right. */
  public Plot(
      Canvas canvas,
      Frame place,
      String title,
      String below,
      double names,
      Scale across,
      Scale up) {
    this(
        canvas,
        place.within(LEFT, names).between(below.isEmpty() ? HEAD : HIGH_HEAD, AXIS),
        names,
        across,
        up);
    canvas.title(place, title);
    canvas.text("quiet", place.left(), place.top() + 30, below);
  }

  private Plot(Canvas canvas, Frame frame, double names, Scale across, Scale up) {
    this.canvas = canvas;
    this.frame = frame;
    this.names = names;
    this.across = across;
    this.up = up;
  }

  /** Returns the pixels that the names of these lines get in a place of this width. */
  public static double roomFor(Stream<String> names, double width) {
    return Math.min(0.4 * width, 22 + names.mapToDouble(Labels::width).max().orElse(0));
  }

  /** Draws a vertical interval with a cap at each end. */
  public void whisker(SeriesStyle style, double at, double low, double high) {
    SvgPath path = SvgPath.from(x(at), y(low)).to(x(at), y(high));
    for (double end : new double[] {y(low), y(high)}) {
      path.jump(x(at) - BIG, end).to(x(at) + BIG, end);
    }
    canvas.path("line thin " + style.colour(), path);
  }

  /** Shades the area between the lowest and the highest values of a line. */
  public void band(SeriesStyle style, List<Spread> spreads) {
    if (spreads.size() > 1) {
      SvgPath outline = new SvgPath();
      spreads.forEach(it -> outline.through(x(it.x), y(it.high)));
      spreads.reversed().forEach(it -> outline.through(x(it.x), y(it.low)));
      canvas.path("spread " + style.colour(), outline.closed());
    } else {
      spreads.forEach(it -> whisker(style, it.x, it.low, it.high));
    }
  }

  /** Marks where a line ends, with a dotted line over the whole height. */
  public void end(SeriesStyle style, double at) {
    canvas.line("line thin dotted " + style.colour(), x(at), frame.top(), x(at), frame.bottom());
  }

  /** Draws the limit of a statistic as a labelled line across the plot. */
  public void objective(String statistic, double limitNs) {
    canvas.line("frontier", frame.left(), y(limitNs), frame.right(), y(limitNs));
    String label = "objective: %s of %s".formatted(statistic, Quantities.exactTime(limitNs));
    canvas.text("quiet", frame.left() + 6, y(limitNs) - 6, label);
  }

  /** Returns another plot below this one, with the same x axis. */
  public Plot below(double top, double height, Scale other) {
    Frame place = new Frame(frame.left(), top, frame.width(), height);
    return new Plot(canvas, place, names, across, other);
  }

  public Frame frame() {
    return frame;
  }

  public double x(double value) {
    return frame.x(across, value);
  }

  public double y(double value) {
    return frame.y(up, value);
  }

  public Plot up(DoubleFunction<String> words) {
    canvas.axisLeft(frame, up, words);
    return this;
  }

  public Plot across(DoubleFunction<String> words, String name) {
    canvas.axisBelow(frame, across, words, name);
    return this;
  }

  public Plot across(List<Double> ticks, DoubleFunction<String> words, String name) {
    canvas.axisBelow(frame, across, ticks, words, name);
    return this;
  }

  /** Draws a line with its marks; an empty name is not shown. */
  public void line(String name, SeriesStyle style, String dash, List<Spot> spots) {
    if (spots.isEmpty()) {
      return;
    }
    SvgPath path = new SvgPath();
    spots.forEach(spot -> path.through(x(spot.x), y(spot.y)));
    canvas.path("line " + style.colour() + dash, path);
    List<Spot> marked = spots.stream().filter(spot -> spot.tooltip != null).toList();
    double radius = marked.size() > MANY ? SMALL : BIG;
    marked.forEach(spot ->
        style.mark(canvas, x(spot.x), y(spot.y), radius, spot.hollow).tooltip(spot.tooltip));
    if (!name.isEmpty()) {
      ends.add(new End(name, style, x(spots.getLast().x), y(spots.getLast().y)));
    }
  }

  /** Writes the names of the lines. If not all fit, the lines that end highest get them. */
  public void names() {
    List<End> named =
        ends.stream()
            .sorted(Comparator.comparingDouble(End::y))
            .limit((int) (frame.height() / LINE))
            .toList();
    List<Double> wished = named.stream().map(End::y).toList();
    List<Double> places = Labels.apart(wished, LINE, frame.top() + 4, frame.bottom() - 2);
    double right = named.stream().mapToDouble(End::x).max().orElse(0) + 6;
    for (int i = 0; i < named.size(); i++) {
      End end = named.get(i);
      SvgPath leader = SvgPath.from(end.x + 3, end.y).to(right, end.y).to(right + 9, places.get(i));
      canvas.path("leader " + end.style.colour(), leader);
      String name = Labels.fitted(end.name, frame.right() + names - right - 14);
      canvas.text("label", right + 12, places.get(i) + 4, name);
    }
  }
}
