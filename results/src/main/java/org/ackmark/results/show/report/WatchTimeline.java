package org.ackmark.results.show.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.Step;
import org.ackmark.results.judge.watch.SlowCall;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.LinePlot.Moment;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Picture.LegendEntry;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.plot.Stroke;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.report.svg.Shape;
import org.ackmark.results.show.watch.WatchWords;
import org.ackmark.results.text.Wrapping;

/**
 * Plots a traced program's writes and syncs over time, and marks the slowest system calls. Files
 * with similar names are grouped, and only the main groups are shown.
 */
final class WatchTimeline {
  private static final int MAX_FAMILIES = 4;
  private static final String SYNCS = "calls c0";
  private static final String WRITES = "calls c1 square";
  private static final double BROAD = 1180;
  private static final double RATE_HEIGHT = 44;
  private static final double STROKE_HEIGHT = 14;
  private static final double TIME_HEIGHT = 110;

  /** With no more syncs than this in any step, a rate would only show the length of a step. */
  private static final int FEW_SYNCS = 2;

  private final WatchResult result;
  private final WatchWords words;
  private final List<FileFamily> families;

  WatchTimeline(WatchResult result) {
    this.result = result;
    this.words = new WatchWords(result);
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
    Element figure = Html.figure(picture(), BROAD, "timeline", heading, reading);
    figure.add(Html.text("figcaption", Wrapping.unbroken(reading)));
    return Optional.of(Html.section("timeline", "Timeline", heading).add(figure));
  }

  private Picture picture() {
    List<LinePlot> plots = new ArrayList<>(families.stream().map(this::plot).toList());
    List<Moment> others =
        moments(call -> families.stream().noneMatch(f -> f.name().equals(call.family())));
    if (!others.isEmpty()) {
      plots.add(times("Slow calls on other files").moments(others));
    }
    return new Picture()
        .legend(
            List.of(
                new LegendEntry(Shape.DOT, SYNCS, "slowest sync"),
                new LegendEntry(Shape.DOT, WRITES, "slowest write")))
        .plots(1, plots);
  }

  /** Returns those of the slowest calls that are wanted, the earliest first. */
  private List<Moment> moments(Predicate<SlowCall> wanted) {
    List<Moment> moments = new ArrayList<>();
    for (int i = 0; i < result.slowest().size(); i++) {
      SlowCall call = result.slowest().get(i);
      if (wanted.test(call)) {
        String tooltip =
            "%s at %s: %s".formatted(words.took(call), words.since(call), words.waited(call));
        double ns = (double) call.tookNs();
        moments.add(new Moment(i + 1, (double) call.atNs(), call.atNs() + ns, ns, tooltip));
      }
    }
    moments.sort(Comparator.comparingDouble(Moment::from));
    return moments;
  }

  private LinePlot times(String title) {
    Axis time =
        new Axis(Spacing.EXACT, "", ns -> ns == 0 ? "0" : Quantities.exactTime(ns))
            .covering((double) result.watchedNs());
    return new LinePlot(title, "slowest calls", time, Axis.latency("call"), TIME_HEIGHT);
  }

  private LinePlot plot(FileFamily family) {
    List<Step> steps = family.steps();
    // The time of a write with O_DSYNC is in both series; it shows as a sync.
    LinePlot plot =
        times(family.name())
            .path(WRITES, Stroke.DOTS, spots(steps, Step::slowestWriteNs))
            .path(SYNCS, Stroke.DOTS, spots(steps, Step::slowestSyncNs))
            .moments(moments(call -> call.family().equals(family.name())));
    long mostSyncs = steps.stream().mapToLong(Step::syncs).max().orElse(0);
    if (mostSyncs > FEW_SYNCS) {
      plot.below("syncs/s", Axis.rate("syncs/s"), RATE_HEIGHT)
          .path("area c0", Stroke.JOINED, area(rates(steps, Step::syncs), 1));
    } else if (mostSyncs > 0) {
      plot.below("intervals with a sync", Axis.rate("syncs").ticked(List.of()), STROKE_HEIGHT)
          .path(
              "line c0",
              Stroke.PAIRS,
              spots(steps, Step::syncs)
                  .flatMap(it -> Stream.of(new Spot(it.x(), 0), new Spot(it.x(), 1))));
    }
    if (family.writtenBytes() > 0) {
      double[] bytes = rates(steps, Step::writtenBytes);
      // Ticks are round in units of a power of 1024.
      double most = Arrays.stream(bytes).reduce(1, Math::max);
      double unit = Math.pow(1024, Math.floor(Math.log(most) / Math.log(1024)));
      Axis sizes =
          new Axis(Spacing.FROM_ZERO, "bytes", it -> it == 0 ? "0" : Quantities.size(it * unit));
      plot.below("written per second", sizes, RATE_HEIGHT)
          .path("area c1", Stroke.JOINED, area(bytes, unit));
    }
    return plot;
  }

  /** Returns a point in the middle of each step that has a value. */
  private Stream<Spot> spots(List<Step> steps, ToLongFunction<Step> value) {
    return IntStream.range(0, steps.size())
        .mapToObj(i -> spot(i + 0.5, (double) value.applyAsLong(steps.get(i))))
        .filter(it -> it.y().doubleValue() > 0);
  }

  /** Returns the outline of the area below the rates. */
  private Stream<Spot> area(double[] rates, double unit) {
    List<Spot> outline = new ArrayList<>(List.of(spot(0, 0)));
    for (int i = 0; i < rates.length; i++) {
      outline.add(spot(i, rates[i] / unit));
      outline.add(spot(i + 1, rates[i] / unit));
    }
    outline.add(spot(rates.length, 0));
    return outline.stream();
  }

  private Spot spot(double step, double y) {
    return new Spot(Math.min(step * result.stepNs(), (double) result.watchedNs()), y);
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
}
