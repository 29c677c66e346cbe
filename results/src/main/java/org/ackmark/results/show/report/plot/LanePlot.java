package org.ackmark.results.show.report.plot;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ackmark.results.model.Groups;
import org.ackmark.results.show.report.svg.Canvas;
import org.ackmark.results.show.report.svg.Frame;
import org.ackmark.results.show.report.svg.Labels;
import org.ackmark.results.show.report.svg.Scale;
import org.ackmark.results.show.report.svg.SvgPath;

/**
 * One labelled lane for each row, grouped into bands, with marks along the axes of one or more
 * columns. Where it is narrow, the columns follow each other, and long labels stand above their
 * marks. Not thread-safe.
 *
 * @param <R> the type of a row
 */
public final class LanePlot<R> implements Plot {
  private static final double INSET = 10;
  private static final double HEAD = 26;
  private static final double BAND_NAME = 22;
  private static final double GAP = 8;

  /** The share of the width that labels and notes may take beside the marks. */
  private static final double MAX_WORDS = 0.55;

  /** The share that they may take in a narrow plot, before they move above the marks. */
  private static final double FEW_WORDS = 0.4;

  private final Map<String, List<R>> bands;
  private final List<R> rows;
  private final Function<R, Label> label;
  private final double thickness;
  private final List<Column> columns = new ArrayList<>();
  private final List<BiConsumer<Area, List<Double>>> guides = new ArrayList<>();

  /** The words on the left and on the right of a lane. Both may be empty. */
  public record Label(String name, String note, boolean bold) {
    private double stretch() {
      return bold ? Labels.BOLD : 1;
    }

    private double width(String text) {
      return text.isEmpty() ? 0 : Labels.width(text) * stretch() + INSET;
    }
  }

  private record Column(String title, double weight, Axis axis, List<Lane> lanes) {}

  /**
   * Creates a plot without columns.
   *
   * @param band names the band of a row; an empty name takes no room
   * @param thickness the height of the marks of a lane, in pixels
   */
  public LanePlot(
      List<R> rows, Function<R, String> band, Function<R, Label> label, double thickness) {
    this.bands = Groups.by(rows, band);
    this.rows = bands.values().stream().flatMap(List::stream).toList();
    this.label = label;
    this.thickness = thickness;
  }

  /** Adds a column, whose width is in proportion to its weight, with the marks of each row. */
  public LanePlot<R> column(String title, double weight, Axis axis, BiConsumer<R, Lane> marks) {
    List<Lane> lanes = new ArrayList<>();
    for (R row : rows) {
      lanes.add(new Lane(axis));
      marks.accept(row, lanes.getLast());
    }
    columns.add(new Column(title, weight, axis, lanes));
    return this;
  }

  /** Adds a vertical line to each column, under a name that may be empty. */
  public LanePlot<R> rule(String cssClass, double x, String name) {
    columns.forEach(column -> column.axis.covering(x));
    guides.add((area, _) -> {
      area.rule(cssClass, x);
      area.above("faultname", new TreeMap<>(Map.of(x, name)));
    });
    return this;
  }

  /** Outlines what lies left of a limit, which may be infinite, down to the last row inside. */
  public LanePlot<R> outline(double limit, Predicate<R> inside, String name) {
    columns.forEach(column -> column.axis.covering(limit));
    int last =
        IntStream.range(0, rows.size()).filter(i -> inside.test(rows.get(i))).max().orElse(-1);
    guides.add((area, middles) -> {
      Frame frame = area.frame();
      double bottom = last < 0 ? frame.top() : middles.get(last) + thickness / 2 + GAP;
      SvgPath path = SvgPath.from(0, bottom).to(area.x(limit), bottom);
      if (Double.isFinite(limit)) {
        path.to(area.x(limit), frame.top() - 2);
        area.above("best", new TreeMap<>(Map.of(limit, name)));
      }
      area.canvas().path("promise", path);
    });
    return this;
  }

  @Override
  public List<Axis> axes() {
    return columns.stream().map(Column::axis).toList();
  }

  /** Returns the columns that stand side by side, for each repetition of the lanes. */
  private List<List<Column>> tiers(double width) {
    return Canvas.isBroad(width) ? List.of(columns) : columns.stream().map(List::of).toList();
  }

  private double widest(Function<Label, String> text) {
    return rows.stream().map(label).mapToDouble(it -> it.width(text.apply(it))).max().orElse(0);
  }

  /** Returns the height of the labels above the marks; 0 if they stand beside them. */
  private double above(double width) {
    boolean fit = widest(Label::name) + widest(Label::note) <= FEW_WORDS * width;
    return fit || Canvas.isBroad(width) ? 0 : Area.LINE + 4;
  }

  private double height(String band, double width) {
    return (band.isEmpty() ? 0 : BAND_NAME)
        + bands.get(band).size() * (above(width) + thickness)
        + 1.5 * GAP;
  }

  private double lanesHeight(double width) {
    return bands.keySet().stream().mapToDouble(band -> height(band, width)).sum();
  }

  private double height(List<Column> tier, double width) {
    return HEAD
        + lanesHeight(width)
        + tier.stream().mapToDouble(it -> Area.below(it.axis)).max().orElse(0);
  }

  @Override
  public double height(double width) {
    return tiers(width).stream().mapToDouble(tier -> height(tier, width)).sum();
  }

  @Override
  public void draw(Canvas canvas, Frame place) {
    double top = 0;
    for (List<Column> tier : tiers(place.width())) {
      draw(tier, canvas, place.between(top + HEAD, 0).high(lanesHeight(place.width())));
      top += height(tier, place.width());
    }
  }

  private void draw(List<Column> tier, Canvas canvas, Frame all) {
    double above = above(all.width());
    Map<String, Double> tops = new LinkedHashMap<>();
    List<Double> middles = new ArrayList<>();
    double top = all.top();
    for (String band : bands.keySet()) {
      double height = height(band, all.width());
      canvas.box("band", all.left(), top, all.width(), height - GAP).with("rx", 6);
      tops.put(band, top);
      top += height;
      for (int later = bands.get(band).size() - 1; later >= 0; later--) {
        middles.add(top - 1.5 * GAP - later * (above + thickness) - thickness / 2);
      }
    }
    double notes = Math.min(widest(Label::note), MAX_WORDS * all.width());
    double names = Math.min(widest(Label::name), MAX_WORDS * all.width() - notes);
    columns(tier, canvas, all, above > 0 ? all : all.within(names, notes), middles);
    tops.forEach((band, y) ->
        canvas.text(
            "bandname inband",
            all.left() + INSET,
            y + Area.LINE,
            Labels.fitted(band, all.width() - INSET)));
    for (int i = 0; i < rows.size(); i++) {
      Label words = label.apply(rows.get(i));
      String cssClass = words.bold ? "best label inband" : "label inband";
      double y = middles.get(i) + (above > 0 ? -thickness / 2 - 3 : 4);
      double room = above > 0 ? all.width() - words.width(words.note) - INSET : names;
      canvas.text(
          cssClass,
          all.left() + INSET,
          y,
          Labels.fitted(words.name, (room - INSET / 2) / words.stretch()));
      canvas.textBefore(cssClass, all.right() - INSET, y, words.note);
    }
  }

  private void columns(
      List<Column> tier, Canvas canvas, Frame all, Frame place, List<Double> middles) {
    double unit = place.width() / tier.stream().mapToDouble(Column::weight).sum();
    double left = place.left();
    for (Column column : tier) {
      double inset = Math.max(2 * INSET, Area.overhang(column.axis));
      Frame frame =
          new Frame(left, place.top(), unit * column.weight, place.height()).within(inset, inset);
      Scale scale = column.axis.scale();
      Area area = new Area(canvas, frame, scale, scale);
      canvas.title((tier.size() > 1 ? frame : all).at(all.top() - HEAD), column.title);

      area.axisBelow(column.axis, true);
      guides.forEach(guide -> guide.accept(area, middles));
      for (int i = 0; i < middles.size(); i++) {
        column.lanes.get(i).draw(area, middles.get(i));
      }
      left += unit * column.weight;
    }
  }
}
