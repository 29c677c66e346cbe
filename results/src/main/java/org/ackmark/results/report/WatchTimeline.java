package org.ackmark.results.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ackmark.results.Quantities;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Element;
import org.ackmark.results.report.svg.Frame;
import org.ackmark.results.report.svg.Labels;
import org.ackmark.results.report.svg.LinearScale;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.SeriesStyle;
import org.ackmark.results.report.svg.SvgPath;
import org.ackmark.results.text.Wrapping;
import org.ackmark.results.watch.FileFamily;
import org.ackmark.results.watch.FileFamily.Step;
import org.ackmark.results.watch.SlowCall;
import org.ackmark.results.watch.WatchResult;
import org.ackmark.results.watch.WatchWords;

/**
 * Plots a traced program's writes and syncs over time, and marks the slowest system calls. Files
 * with similar names are grouped, and only the main groups are shown.
 */
final class WatchTimeline {
  private static final int MAX_FAMILIES = 4;
  private static final double BROAD = 1180;
  private static final double LEFT = 62;
  private static final double RIGHT = 14;
  private static final double TITLE = 22;
  private static final double LABEL = 32;
  private static final double RATE_HEIGHT = 44;
  private static final double STROKE_HEIGHT = 14;
  private static final double TIME_HEIGHT = 110;
  private static final double AXIS = 50;
  private static final double BADGE = 9;

  /** With no more syncs than this in any step, a rate would only show the length of a step. */
  private static final int FEW_SYNCS = 2;

  private final WatchResult result;
  private final WatchWords words;
  private final List<FileFamily> families;
  private final LinearScale seconds;

  WatchTimeline(WatchResult result) {
    this.result = result;
    this.words = new WatchWords(result);
    this.seconds = new LinearScale(0, Math.max(1, result.watchedNs()) / 1e9);
    this.families =
        result.families().stream()
            .filter(family -> family.steps().stream().anyMatch(WatchTimeline::active))
            .sorted(Comparator.comparing(result::inMemory))
            .limit(MAX_FAMILIES)
            .toList();
  }

  private static boolean active(Step step) {
    return step.syncs() > 0 || step.writtenBytes() > 0;
  }

  /** Returns the section; empty if nothing was written or synced. */
  Optional<Element> section() {
    if (families.isEmpty()) {
      return Optional.empty();
    }
    String reading =
        "The files with the most I/O wait time, in intervals of %s. Each call is counted in the interval"
                .formatted(Quantities.time(result.stepNs()))
            + " in which it ended. The latency axis is logarithmic. Numbered markers are the"
            + " slowest calls, which are listed below.";
    String heading = "Syncs, writes and the slowest calls over time";
    Element figure =
        Html.figure(
            BROAD, (width, size) -> drawn(width).drawing("timeline-" + size, heading, reading));
    figure.add(Html.text("figcaption", Wrapping.unbroken(reading)));
    return Optional.of(Html.section("timeline", "Timeline", heading).add(figure));
  }

  private Canvas drawn(double width) {
    Canvas canvas = new Canvas(width, List.of());
    families.forEach(family -> family(canvas, family));
    List<Integer> others =
        moments(call -> families.stream().noneMatch(f -> f.name().equals(call.family())));
    if (!others.isEmpty()) {
      canvas.title(canvas.strip(TITLE), "Slow calls on other files");
      times(canvas, List.of(), others);
    }
    return canvas;
  }

  /** Returns the indexes of the slowest calls that are wanted, the earliest first. */
  private List<Integer> moments(Predicate<SlowCall> wanted) {
    return IntStream.range(0, result.slowest().size())
        .filter(index -> wanted.test(result.slowest().get(index)))
        .boxed()
        .sorted(Comparator.comparingLong(index -> result.slowest().get(index).atNs()))
        .toList();
  }

  private void family(Canvas canvas, FileFamily family) {
    canvas.title(canvas.strip(TITLE), family.name());
    List<Step> steps = family.steps();
    long mostSyncs = steps.stream().mapToLong(Step::syncs).max().orElse(0);
    if (mostSyncs > FEW_SYNCS) {
      rates(canvas, "syncs/s", "c0", rates(steps, Step::syncs), 1, Quantities::roundRate);
    } else if (mostSyncs > 0) {
      strokes(canvas, steps);
    }
    double[] bytes = rates(steps, Step::writtenBytes);
    if (family.writtenBytes() > 0) {
      rates(canvas, "written per second", "c1", bytes, 1024, Quantities::size);
    }
    times(canvas, steps, moments(call -> call.family().equals(family.name())));
  }

  /** Returns the rate in each step. A short last step is averaged with the one before it. */
  private double[] rates(List<Step> steps, ToLongFunction<Step> count) {
    double[] rates =
        steps.stream().mapToDouble(s -> count.applyAsLong(s) * 1e9 / result.stepNs()).toArray();
    int last = rates.length - 1;
    double length = (double) result.watchedNs() / result.stepNs() - last;
    if (last > 0 && length < 1) {
      rates[last] = (rates[last - 1] + rates[last]) / (1 + Math.max(0, length));
      rates[last - 1] = rates[last];
    } else if (length > 0 && length < 1) {
      rates[last] /= length;
    }
    return rates;
  }

  private static Frame lane(Canvas canvas, String label, double height) {
    Frame lane = canvas.strip(LABEL + height).within(LEFT, RIGHT).between(LABEL, 0);
    canvas.text("quiet", lane.left(), lane.top() - 7, label);
    return lane;
  }

  private double x(Frame lane, double step) {
    return lane.x(seconds, step * result.stepNs() / 1e9);
  }

  /** Draws rates as an area, up to a value that is round in units of a power of {@code base}. */
  private void rates(
      Canvas canvas,
      String label,
      String colour,
      double[] rates,
      int base,
      DoubleFunction<String> text) {
    double most = Arrays.stream(rates).reduce(0, Math::max);
    double unit = 1;
    while (base > 1 && most >= unit * base) {
      unit *= base;
    }
    LinearScale scale = new LinearScale(0, unit * LinearScale.upTo(most / unit).max());
    Frame lane = lane(canvas, label, RATE_HEIGHT);
    canvas.line("grid", lane.left(), lane.top(), lane.right(), lane.top());
    canvas.textBefore("tick", lane.left() - 6, lane.top() + 4, text.apply(scale.max()));
    canvas.textBefore("tick", lane.left() - 6, lane.bottom() + 4, "0");
    SvgPath area = SvgPath.from(lane.left(), lane.bottom());
    for (int i = 0; i < rates.length; i++) {
      double y = lane.y(scale, rates[i]);
      area.to(x(lane, i), y).to(x(lane, i + 1), y);
    }
    canvas.path("area " + colour, area.to(x(lane, rates.length), lane.bottom()).closed());
    canvas.line("axis", lane.left(), lane.bottom(), lane.right(), lane.bottom());
  }

  private void strokes(Canvas canvas, List<Step> steps) {
    Frame lane = lane(canvas, "intervals with a sync", STROKE_HEIGHT);
    SvgPath strokes = new SvgPath();
    for (int i = 0; i < steps.size(); i++) {
      if (steps.get(i).syncs() > 0) {
        strokes.jump(x(lane, i + 0.5), lane.top()).to(x(lane, i + 0.5), lane.bottom());
      }
    }
    canvas.line("axis", lane.left(), lane.bottom(), lane.right(), lane.bottom());
    canvas.path("line c0", strokes);
  }

  private void times(Canvas canvas, List<Step> steps, List<Integer> moments) {
    LogScale scale =
        LogScale.around(
            LongStream.concat(
                    steps.stream()
                        .flatMapToLong(s -> LongStream.of(s.slowestWriteNs(), s.slowestSyncNs())),
                    moments.stream().mapToLong(index -> result.slowest().get(index).tookNs()))
                .asDoubleStream());
    Frame place = lane(canvas, "", TIME_HEIGHT + (moments.isEmpty() ? 0 : 3 * BADGE));
    Frame lane = place.between(moments.isEmpty() ? 0 : 3 * BADGE, 0);
    canvas.strip(AXIS);
    canvas.axisLeft(lane, scale, Quantities::exactTime);
    canvas.axisBelow(lane, seconds, tick -> tick == 0 ? "0" : Quantities.exactTime(tick * 1e9), "");
    double left = lane.left();
    List<Series> all =
        List.of(
            new Series("slowest sync", new SeriesStyle(0), Step::slowestSyncNs),
            new Series("slowest write", new SeriesStyle(1), Step::slowestWriteNs));
    for (Series series : all) {
      if (steps.stream().anyMatch(step -> series.ns.applyAsLong(step) > 0)) {
        series.style.mark(canvas, left + 4, place.top() - 11, 3.5, false);
        canvas.text("quiet", left + 13, place.top() - 7, series.name);
        left += Labels.width(series.name) + 26;
      }
    }
    // The time of a write with O_DSYNC is in both series; it shows as a sync.
    all.reversed().forEach(series -> dots(canvas, lane, scale, steps, series));
    badges(canvas, lane, scale, moments);
  }

  private record Series(String name, SeriesStyle style, ToLongFunction<Step> ns) {}

  private void dots(Canvas canvas, Frame lane, LogScale scale, List<Step> steps, Series series) {
    SvgPath dots = new SvgPath();
    for (int i = 0; i < steps.size(); i++) {
      long ns = series.ns.applyAsLong(steps.get(i));
      if (ns > 0) {
        dots.dot(x(lane, i + 0.5), lane.y(scale, (double) ns));
      }
    }
    if (!dots.empty()) {
      String shape = series.style.index() == 0 ? "" : " square";
      canvas.path("calls " + series.style.colour() + shape, dots);
    }
  }

  /** Numbers the moments above the lane, each with a bar that is as long as its call. */
  private void badges(Canvas canvas, Frame lane, LogScale scale, List<Integer> moments) {
    List<Double> ends = new ArrayList<>();
    for (int index : moments) {
      SlowCall call = result.slowest().get(index);
      ends.add(lane.x(seconds, call.atNs() / 1e9 + call.tookNs() / 1e9));
    }
    List<Double> places = Labels.apart(ends, 2 * BADGE + 2, lane.left(), lane.right());
    double top = lane.top() - 2 * BADGE + 2;
    for (int i = 0; i < moments.size(); i++) {
      SlowCall call = result.slowest().get(moments.get(i));
      double y = lane.y(scale, (double) call.tookNs());
      double end = ends.get(i);
      canvas.path("leader c5", SvgPath.from(places.get(i), top).to(end, lane.top()).to(end, y));
      canvas.line("line c5", lane.x(seconds, call.atNs() / 1e9), y, end, y);
      canvas.circle("ringed", end, y, 5);
      canvas
          .circle("moment", places.get(i), top, BADGE)
          .tooltip(
              "%s at %s: %s".formatted(words.took(call), words.since(call), words.waited(call)));
      canvas.textAround("moment-number", places.get(i), top + 4, "" + (moments.get(i) + 1));
    }
  }
}
