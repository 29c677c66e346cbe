package org.ackmark.results.show.report.plot;

import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.svg.Labels;
import org.ackmark.results.show.report.svg.LogScale;
import org.ackmark.results.show.report.svg.Scale;

/** An axis, which grows to cover the values that are plotted along it. Not thread-safe. */
public final class Axis {
  /** With fewer, a logarithmic axis may be left with a single tick. */
  private static final int FEW_TICKS = 4;

  private final Spacing spacing;
  private final String name;
  private final DoubleFunction<String> words;
  private Optional<List<Double>> ticks = Optional.empty();
  private DoubleSummaryStatistics range = new DoubleSummaryStatistics();

  /**
   * Creates an axis.
   *
   * @param name is shown if the axis is horizontal; axes of the same name can share their scale
   * @param words labels a tick
   */
  public Axis(Spacing spacing, String name, DoubleFunction<String> words) {
    this.spacing = spacing;
    this.name = name;
    this.words = words;
  }

  /** Returns a logarithmic axis for nanoseconds. */
  public static Axis latency(String name) {
    return new Axis(Spacing.LOGARITHMIC, name, Quantities::exactTime);
  }

  public static Axis rate(String name) {
    return new Axis(Spacing.FROM_ZERO, name, Quantities::roundRate);
  }

  public static Axis seconds(String name) {
    return new Axis(Spacing.EXACT, name, Quantities::plain);
  }

  /**
   * Returns an axis with a tick for each value of a setting. It is logarithmic if all are positive
   * quantities, and otherwise they are equally far apart.
   *
   * @param quantity returns null for a value that is a name
   */
  public static <V> Axis settings(
      String name, List<V> values, Function<V, String> label, Function<V, Number> quantity) {
    boolean positive =
        values.stream().map(quantity).allMatch(it -> it != null && it.doubleValue() > 0);
    List<Double> ticks =
        values.stream()
            .map(it -> positive ? Math.log(quantity.apply(it).doubleValue()) : values.indexOf(it))
            .toList();
    Axis axis = new Axis(Spacing.PADDED, name, x -> label.apply(values.get(ticks.indexOf(x))));
    ticks.forEach(axis::covering);
    return axis.ticked(ticks);
  }

  /** Returns the position of the tick with that index, on an axis whose ticks are fixed. */
  public double tick(int index) {
    return ticks.orElseThrow().get(index);
  }

  /** Fixes the ticks. Those that the axis does not reach are left out. */
  public Axis ticked(List<Double> ticks) {
    this.ticks = Optional.of(ticks);
    return this;
  }

  public Axis covering(double... values) {
    Arrays.stream(values).filter(spacing::reaches).forEach(range);
    return this;
  }

  /** Gives the same scale to the axes that are alike. */
  static void share(List<Axis> axes) {
    for (List<Axis> alike :
        Groups.by(axes, it -> List.of(it.spacing, it.name, it.ticks)).values()) {
      DoubleSummaryStatistics all = new DoubleSummaryStatistics();
      alike.forEach(axis -> all.combine(axis.range));
      alike.forEach(axis -> axis.range = all);
    }
  }

  String name() {
    return name;
  }

  Scale scale() {
    return range.getCount() == 0
        ? spacing.scale(0, 0)
        : spacing.scale(range.getMin(), range.getMax());
  }

  /** Returns a remark if the values, and not the chart, made this axis logarithmic. */
  String remark() {
    return spacing == Spacing.FROM_ZERO_OR_LOGARITHMIC && scale() instanceof LogScale
        ? " (log scale)"
        : "";
  }

  /** Returns the ticks in ascending order, with their labels. */
  SortedMap<Double, String> labels(int maxCount) {
    Scale scale = scale();
    SortedMap<Double, String> labels = new TreeMap<>();
    for (double tick :
        ticks.orElseGet(() ->
            spacing == Spacing.COUNTED
                ? counted(maxCount)
                : scale.ticks(Math.max(FEW_TICKS, maxCount)))) {
      if (ticks.isEmpty() || (tick >= scale.min() && tick <= scale.max() + 1e-9)) {
        labels.put(tick, words.apply(tick));
      }
    }
    return labels;
  }

  /** Counts back from the end, which matters most: the latest run, or the crash. */
  private List<Double> counted(int maxCount) {
    double last = Math.max(0, range.getMax());
    double step = Math.max(1, Math.ceil(last / Math.max(1, maxCount)));
    return Stream.iterate(last, at -> at >= 0, at -> at - step).toList();
  }

  /** Returns the width of the widest of so many labels. */
  double labelWidth(int maxCount) {
    return Labels.widest(labels(maxCount).values().stream());
  }
}
