package org.ackmark.results.show.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.model.Fault;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.show.report.chart.FaultTimeSeries.Phase;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.plot.Stroke;
import org.ackmark.results.show.report.view.LatencySeries;
import org.ackmark.results.show.report.view.LatencySeries.Interval;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.text.Columns;

/** Draws throughput and latency while a replica is slow, down or rejoining. */
final class FaultChart extends Chart<FaultChart.Panel> {
  private static final int MAX_PANELS = 12;

  private static final double UPPER = 96;
  private static final double LOWER = 64;

  /** A point that retains at least this share of its throughput counts as unaffected. */
  private static final double KEPT = 0.9;

  private static final Comparator<Panel> WORST_FIRST =
      Comparator.comparingDouble(Panel::silenceSeconds).reversed().thenComparingDouble(Panel::left);

  record Panel(
      Fault fault, Replication quorum, String apart, String unit, List<FaultTimeSeries> courses) {
    String title() {
      return Phrases.joined(" · ", name() + ", " + fault.words(), apart);
    }

    String name() {
      return quorum.words();
    }

    Stream<Interval> slices() {
      return courses.stream().flatMap(course -> course.slices().stream());
    }

    Stream<Interval> in(Phase phase) {
      return courses.stream().flatMap(course -> course.in(phase).stream());
    }

    double perSecond(Phase phase) {
      return FaultTimeSeries.perSecond(in(phase).toList());
    }

    /** Returns whether it has throughput before the fault and intervals during it. */
    boolean hasComparablePhases() {
      return perSecond(Phase.BEFORE) > 0 && in(Phase.DURING).findAny().isPresent();
    }

    /** Returns the share of the earlier throughput that remained during the fault; 1 if unknown. */
    double left() {
      return hasComparablePhases() ? perSecond(Phase.DURING) / perSecond(Phase.BEFORE) : 1;
    }

    double silenceSeconds() {
      return courses.stream().mapToDouble(FaultTimeSeries::silenceSeconds).max().orElse(0);
    }

    String percentLeft() {
      return Quantities.percent(100 * left());
    }
  }

  FaultChart() {
    super(
        "faults",
        "Does work continue when a replica fails?",
        "Top: throughput per interval. Bottom: p99 latency, or maximum latency (thin line) where"
            + " there are too few samples. Each line is one measurement block, dashed if"
            + " unreliable. The fault starts at time zero and lasts for the shaded period. A thick"
            + " line on the axis marks periods without acknowledgements.",
        MAX_PANELS,
        "most affected by the fault");
  }

  @Override
  public List<Panel> panels(RunView run) {
    List<PointResult> faulty =
        run.points().stream()
            .filter(point -> point.replicated() && point.fault().isPresent())
            .sorted(
                Comparator.comparingInt((PointResult point) -> point.fault().orElseThrow().order())
                    .thenComparing(Quorums.ORDER))
            .toList();
    Function<PointResult, String> apart = Quorums.apart(faulty);
    return faulty.stream().map(point -> panel(point, apart.apply(point))).toList();
  }

  @Override
  public List<Panel> shown(List<Panel> all) {
    List<Panel> recorded = withCourses(all);
    List<Panel> worst = super.shown(recorded.stream().sorted(WORST_FIRST).toList());
    return recorded.stream().filter(worst::contains).toList();
  }

  /** Returns the panels that have a time series and a start time for their fault. */
  private static List<Panel> withCourses(List<Panel> all) {
    return all.stream().filter(panel -> !panel.courses.isEmpty()).toList();
  }

  private static Panel panel(PointResult point, String apart) {
    List<FaultTimeSeries> courses =
        point.blocks().stream().flatMap(course -> FaultTimeSeries.of(course).stream()).toList();
    return new Panel(
        point.fault().orElseThrow(),
        Quorums.of(point),
        apart,
        Throughput.unit(point.summary()),
        courses);
  }

  /** Names the worst panel, and the best one under the same fault. */
  @Override
  public String message(List<Panel> panels) {
    Panel worst = panels.stream().min(WORST_FIRST).orElseThrow();
    Optional<Panel> best =
        panels.stream()
            .filter(panel -> panel.fault.equals(worst.fault))
            .max(WORST_FIRST)
            .filter(panel ->
                panel.hasComparablePhases() && panel.left() >= KEPT && worst.left() < KEPT);
    return "With %s, %s %s%s"
        .formatted(
            worst.fault.words(),
            best.map(panel -> distinctName(worst, panel)).orElse(worst.name()),
            fate(worst),
            best.map(panel ->
                    "; %s kept %s".formatted(distinctName(panel, worst), panel.percentLeft()))
                .orElse(""));
  }

  /** Names a panel by its quorum, with further details if the other has the same quorum. */
  private static String distinctName(Panel panel, Panel other) {
    return panel.name().equals(other.name()) && !panel.apart.isEmpty()
        ? "%s (%s)".formatted(panel.name(), panel.apart)
        : panel.name();
  }

  private static String fate(Panel panel) {
    double silence = panel.silenceSeconds();
    String throughput =
        !panel.hasComparablePhases()
            ? "throughput before or during the fault is unknown"
            : "throughput "
                + (panel.left() < KEPT
                    ? "fell to "
                    : panel.left() > 1 / KEPT ? "rose to " : "stayed at ")
                + panel.percentLeft();
    return silence > 0
        ? "acknowledged nothing for %s, and its %s"
            .formatted(LatencySeries.seconds(silence), throughput)
        : "kept working in every interval; its " + throughput;
  }

  @Override
  public String remark(List<Panel> shown, List<Panel> all) {
    List<Panel> recorded = withCourses(all);
    String unrecorded =
        recorded.size() == all.size()
            ? ""
            : "No time series was recorded for %s."
                .formatted(Quantities.count(all.size() - recorded.size(), "point"));
    return Phrases.joined(" ", super.remark(shown, recorded), unrecorded);
  }

  private record Line(int block, String seconds, double perSecond, String p99) {}

  @Override
  public Columns<?> numbers(Panel panel) {
    List<Line> lines = new ArrayList<>();
    for (FaultTimeSeries course : panel.courses) {
      for (Phase phase : Phase.values()) {
        List<Interval> slices = course.in(phase);
        if (!slices.isEmpty()) {
          double rate = FaultTimeSeries.perSecond(slices);
          lines.add(new Line(course.block(), phase.words, rate, highest(slices)));
        }
      }
      for (Interval slice : course.slices()) {
        lines.add(new Line(course.block(), span(slice), slice.perSecond(), p99(slice)));
      }
    }
    return Columns.of(lines)
        .text("point", _ -> panel.title())
        .number("block", line -> Integer.toString(line.block + 1))
        .text("seconds since the fault", Line::seconds)
        .number("per second", line -> Quantities.rate(line.perSecond))
        .number("p99", Line::p99);
  }

  private static String span(Interval slice) {
    return String.format(
        Locale.ROOT, "%.1f to %.1f", tenths(slice.startSeconds()), tenths(slice.endSeconds()));
  }

  /** Rounds to a tenth, without a negative zero. */
  private static double tenths(double seconds) {
    return Math.round(seconds * 10) / 10.0;
  }

  /** Returns the highest p99 of any interval; percentiles of intervals cannot be combined. */
  private static String highest(List<Interval> slices) {
    double highest = slices.stream().mapToDouble(Interval::boundNs).max().orElse(0);
    return highest == 0 ? Quantities.NONE : "up to " + Quantities.time(highest);
  }

  static String p99(Interval slice) {
    if (slice.count() == 0) {
      return Quantities.NONE;
    }
    return (slice.p99Ns() == null ? "at most " : "") + Quantities.time(slice.boundNs());
  }

  @Override
  public Picture picture(List<Panel> panels, AllRuns<Panel> all) {
    return Picture.of(2, panels.stream().map(FaultChart::plot));
  }

  private static LinePlot plot(Panel panel) {
    Axis seconds = Axis.seconds("seconds since the fault");
    LinePlot rates =
        new LinePlot(panel.title(), panel.unit, seconds, Axis.rate(panel.title()), UPPER);
    LinePlot tails = rates.below("p99", Axis.latency("p99"), LOWER);
    double end = panel.courses.stream().mapToDouble(FaultTimeSeries::end).max().orElse(0);
    double over = panel.courses.stream().mapToDouble(FaultTimeSeries::overSeconds).max().orElse(0);
    SortedMap<Double, String> ends = new TreeMap<>();
    ends.put(0.0, panel.fault.kind().equals("slow") ? "slow" : "down");
    if (over < end) {
      ends.put(over, "back");
    }
    for (LinePlot plot : List.of(rates, tails)) {
      plot.shade("tinted", 0, Math.min(over, end));
      ends.keySet().forEach(at -> plot.rules("fault", at));
    }
    for (FaultTimeSeries course : panel.courses) {
      rates.path(
          course.unreliable() ? "line thin c0 dashed" : "line thin c0",
          Stroke.JOINED,
          levels(course.slices().stream(), Interval::perSecond),
          tooltip(panel, course));
    }
    Stream<Interval> silent = panel.slices().filter(it -> it.count() == 0);
    Stream<Interval> few = panel.slices().filter(it -> it.count() > 0 && it.p99Ns() == null);
    Stream<Interval> many = panel.slices().filter(it -> it.p99Ns() != null);
    tails.path("line bound c1", Stroke.PAIRS, levels(few, Interval::boundNs));
    tails.path("line c1", Stroke.PAIRS, levels(many, Interval::boundNs));
    return rates.path("silent", Stroke.PAIRS, levels(silent, _ -> 0)).above("faultname", ends);
  }

  /** Returns the value of each interval twice: at its start and at its end. */
  private static Stream<Spot> levels(Stream<Interval> slices, Function<Interval, Number> value) {
    return slices.flatMap(it ->
        Stream.of(
            new Spot(it.startSeconds(), value.apply(it)),
            new Spot(it.endSeconds(), value.apply(it))));
  }

  private static String tooltip(Panel panel, FaultTimeSeries course) {
    return "%s, block %s: throughput went from %s to %s %s, longest outage %s"
        .formatted(
            panel.title(),
            course.block() + 1,
            Quantities.rate(FaultTimeSeries.perSecond(course.in(Phase.BEFORE))),
            Quantities.rate(FaultTimeSeries.perSecond(course.in(Phase.DURING))),
            panel.unit,
            LatencySeries.seconds(course.silenceSeconds()));
  }
}
