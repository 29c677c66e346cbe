package org.ackmark.results.show.report.plot;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.svg.Canvas;
import org.ackmark.results.show.report.svg.Frame;
import org.ackmark.results.show.report.svg.Labels;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.svg.SvgPath;

/**
 * Lines and points over two axes. Each line is named at its end, and later marks cover earlier
 * ones. Not thread-safe.
 */
public final class LinePlot implements Plot {
  private static final double LEFT = 62;
  private static final double NAME = 14;
  private static final double BIG = 3.5;
  private static final double SMALL = 2.6;
  private static final double RING = 8;

  /** A line with more markers than this gets small ones. */
  private static final int MANY_MARKERS = 12;

  /** More rules of full height would hide the values. */
  private static final int MANY_RULES = 20;

  private final String title;
  private final String subtitle;
  private final Axis across;
  private final Axis up;
  private final double height;
  private final List<Consumer<Area>> grounds = new ArrayList<>();
  private final List<Consumer<Area>> marks = new ArrayList<>();
  private final List<End> ends = new ArrayList<>();
  private double headroom = 10;
  private LinePlot lower;

  /** The lowest and the highest of the values that a point sums up. */
  public record Spread(double x, double low, double high) {}

  /** Something that lasted from one x to another, and that a list explains under its number. */
  public record Moment(int number, double from, double to, double y, String tooltip) {}

  private record End(String name, Spot spot) {}

  /** Creates a plot whose vertical axis is {@code height} pixels long. Titles may be empty. */
  public LinePlot(String title, String subtitle, Axis across, Axis up, double height) {
    this.title = title;
    this.subtitle = subtitle;
    this.across = across;
    this.up = up;
    this.height = height;
  }

  /** Adds a plot at the bottom of this one's stack, on the same horizontal axis, and returns it. */
  public LinePlot below(String subtitle, Axis up, double height) {
    if (lower != null) {
      return lower.below(subtitle, up, height);
    }
    lower = new LinePlot("", subtitle, across, up, height);
    return lower;
  }

  /** Adds a line with its markers. An empty name is not shown. */
  public LinePlot line(String name, SeriesStyle style, String dash, Stream<Spot> spots) {
    List<Spot> known = spots.filter(spot -> spot.y() != null).toList();
    path(("line " + style.colour() + " " + dash).strip(), Stroke.JOINED, known.stream());
    return points(name, style, known);
  }

  /** Adds markers that no line joins. */
  public LinePlot points(String name, SeriesStyle style, List<Spot> spots) {
    List<Spot> marked = covered(spots).stream().filter(spot -> spot.tooltip() != null).toList();
    double radius = marked.size() > MANY_MARKERS ? SMALL : BIG;
    if (!name.isEmpty() && !spots.isEmpty()) {
      ends.add(new End(name, spots.getLast()));
    }
    return add(area ->
        marked.forEach(it ->
            style
                .shape()
                .draw(
                    area.canvas(),
                    style.marker(it.hollow()),
                    area.x(it.x()),
                    area.y(it.value()),
                    radius)
                .tooltip(it.tooltip())));
  }

  /** Adds any number of values as a single element, which keeps files small. */
  public LinePlot path(String cssClass, Stroke stroke, Stream<Spot> spots) {
    return path(cssClass, stroke, spots, null);
  }

  /** Adds a path with a tooltip. Steps are guides, for which the axes don't grow. */
  public LinePlot path(String cssClass, Stroke stroke, Stream<Spot> spots, String tooltip) {
    List<Spot> all = stroke == Stroke.STEPS ? spots.toList() : covered(spots.toList());
    return all.isEmpty()
        ? this
        : add(area -> area.canvas().path(cssClass, stroke.through(all, area)).tooltip(tooltip));
  }

  private List<Spot> covered(List<Spot> spots) {
    for (Spot spot : spots) {
      across.covering(spot.x());
      up.covering(spot.value());
    }
    return spots;
  }

  /** Adds an interval around a value. A wide one must not flatten all lines, so it may be cut. */
  public LinePlot whisker(SeriesStyle style, double value, Spread spread) {
    up.covering(Math.max(spread.low, value / 2), Math.min(spread.high, 2 * value));
    return add(area -> {
      double x = area.x(spread.x);
      double low = area.y(Math.min(value, spread.low));
      double high = area.y(Math.max(value, spread.high));
      SvgPath path = SvgPath.from(x, low).to(x, high);
      DoubleStream.of(low, high).forEach(y -> path.jump(x - BIG, y).to(x + BIG, y));
      area.canvas().path("line thin " + style.colour(), path);
    });
  }

  /** Shades the area between the lowest and the highest values of a line. */
  public LinePlot band(SeriesStyle style, List<Spread> spreads) {
    Stream<Spot> outline =
        Stream.concat(
            spreads.stream().map(it -> new Spot(it.x, it.high)),
            spreads.reversed().stream().map(it -> new Spot(it.x, it.low)));
    return path(
        (spreads.size() > 1 ? "spread " : "line thin ") + style.colour(), Stroke.JOINED, outline);
  }

  public LinePlot heat(HeatMap map) {
    for (HeatMap.Cell cell : map.cells()) {
      across.covering(cell.to());
      up.covering(cell.low());
    }
    return add(map::draw);
  }

  /** Shades the ground between two values of x. */
  public LinePlot shade(String cssClass, double from, double to) {
    grounds.add(area ->
        area.canvas()
            .box(cssClass, area.x(from), area.frame().top(), area.x(to) - area.x(from), height));
    return this;
  }

  /** Adds vertical lines, which are only notches if there are many. */
  public LinePlot rules(String cssClass, double... xs) {
    return xs.length == 0
        ? this
        : add(area -> {
          double top = area.frame().top();
          double bottom = top + (xs.length > MANY_RULES ? 6 : height);
          SvgPath path = new SvgPath();
          DoubleStream.of(xs)
              .map(x -> Math.rint(area.x(x)))
              .distinct()
              .forEach(x -> path.jump(x, top).to(x, bottom));
          area.canvas().path(cssClass, path);
        });
  }

  /** Names values of x above the plot. */
  public LinePlot above(String cssClass, SortedMap<Double, String> names) {
    headroom += NAME;
    return add(area -> area.above(cssClass, names));
  }

  /** Adds the limit of a statistic as a labelled line, unless it is null. */
  public LinePlot objective(String statistic, Number limitNs) {
    if (limitNs == null) {
      return this;
    }
    double ns = limitNs.doubleValue();
    up.covering(ns);
    return add(area -> {
      area.level("frontier", ns);
      String label = "objective: %s of %s".formatted(statistic, Quantities.exactTime(ns));
      area.canvas().text("quiet inband", area.frame().left() + 6, area.y(ns) - 6, label);
    });
  }

  /** Shades the ground below a level, from the left edge to a value of x. */
  public LinePlot floor(String label, double toX, double y) {
    up.covering(y, y / 2); // leaves room for the label
    grounds.add(area -> {
      Frame frame = area.frame();
      double width = area.x(Math.min(toX, area.across().max())) - frame.left();
      area.canvas().box("floor", frame.left(), area.y(y), width, frame.bottom() - area.y(y));
    });
    return add(area ->
        area.canvas().text("quiet", area.frame().left() + 6, area.frame().bottom() - 5, label));
  }

  /** Draws a ring around a point, with a label below it. */
  public LinePlot ring(double x, double y, String label) {
    return add(area -> {
      area.canvas().circle("promise", area.x(x), area.y(y), RING);
      area.canvas().textAround("best label inband", area.x(x), area.y(y) + RING + NAME, label);
    });
  }

  /** Adds a bar for each moment, which leads to its number above the plot. */
  public LinePlot moments(List<Moment> moments) {
    headroom += moments.isEmpty() ? 0 : 3 * RING;
    moments.forEach(it -> up.covering(it.y));
    return add(area -> number(moments, area));
  }

  private static void number(List<Moment> moments, Area area) {
    Canvas canvas = area.canvas();
    Frame frame = area.frame();
    List<Double> wished = moments.stream().map(it -> area.x(it.to)).toList();
    Iterator<Double> places =
        Labels.apart(wished, 2.5 * RING, frame.left(), frame.right()).iterator();
    double top = frame.top() - 2 * RING;
    for (Moment moment : moments) {
      double place = places.next();
      double x = area.x(moment.to);
      canvas.path("leader", SvgPath.from(place, top).to(x, frame.top()).to(x, area.y(moment.y)));
      canvas.line("line c5", area.x(moment.from), area.y(moment.y), x, area.y(moment.y));
      canvas.circle("ringed", x, area.y(moment.y), 5);
      canvas.circle("moment", place, top, RING + 1).tooltip(moment.tooltip);
      canvas.textAround("moment-number", place, top + 4, Integer.toString(moment.number));
    }
  }

  private LinePlot add(Consumer<Area> mark) {
    marks.add(mark);
    return this;
  }

  @Override
  public List<Axis> axes() {
    return Stream.concat(Stream.of(up), (lower == null ? List.of(across) : lower.axes()).stream())
        .toList();
  }

  private double head() {
    return (title.isEmpty() ? 0 : Area.LINE) + (subtitle.isEmpty() ? 0 : Area.LINE) + headroom;
  }

  @Override
  public double height(double width) {
    return head()
        + height
        + (lower == null ? Area.below(across) : Area.LINE / 2 + lower.height(width));
  }

  @Override
  public void draw(Canvas canvas, Frame place) {
    double names = ends.isEmpty() ? 0 : 22 + Labels.widest(ends.stream().map(End::name));
    double right = Math.max(Area.overhang(across), Math.min(0.4 * place.width(), names));
    Frame frame =
        place
            .within(Math.max(LEFT, Area.beside(up, height)), right)
            .between(head(), 0)
            .high(height);
    Area area = new Area(canvas, frame, across.scale(), up.scale());
    canvas.title(place, title + up.remark());
    canvas.text(
        "quiet", place.left(), frame.top() - headroom - 2, Labels.fitted(subtitle, place.width()));
    grounds.forEach(ground -> ground.accept(area));
    area.axisLeft(up);
    area.axisBelow(across, lower == null);
    marks.forEach(mark -> mark.accept(area));
    names(area, place.right());
    if (lower != null) {
      lower.draw(canvas, place.between(head() + height + Area.LINE / 2, 0));
    }
  }

  /** Writes the names of the lines. If not all fit, the lines that end highest get them. */
  private void names(Area area, double edge) {
    List<End> named =
        ends.stream()
            .sorted(Comparator.comparingDouble(end -> -end.spot.value()))
            .limit((int) (height / NAME))
            .toList();
    List<Double> wished = named.stream().map(end -> area.y(end.spot.value())).toList();
    List<Double> places =
        Labels.apart(wished, NAME, area.frame().top() + 4, area.frame().bottom() - 2);
    double right = named.stream().mapToDouble(end -> area.x(end.spot.x())).max().orElse(0) + 6;
    for (int i = 0; i < named.size(); i++) {
      SvgPath leader = SvgPath.from(area.x(named.get(i).spot.x()) + 3, wished.get(i));
      area.canvas().path("leader", leader.to(right, wished.get(i)).to(right + 9, places.get(i)));
      String name = Labels.fitted(named.get(i).name, edge - right - 14);
      area.canvas().text("label", right + 12, places.get(i) + 4, name);
    }
  }
}
