package org.ackmark.results.report.chart;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;
import org.ackmark.results.StoredObjective;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Frame;
import org.ackmark.results.report.svg.Lanes;
import org.ackmark.results.report.svg.Lanes.Lane;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.SvgPath;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Phrases;
import org.ackmark.results.tune.TuneResult;
import org.ackmark.results.tune.TuneWords;
import org.ackmark.results.tune.TunedSetting;
import org.ackmark.results.tune.TunedSetting.Place;

/**
 * Plots the log settings that {@code ackmark tune} tested. The axes are the limited percentile and
 * the data that a crash could lose. An outline marks the region that meets the user's requirement.
 */
final class TuneChart extends Chart<TuneResult> {
  private static final double INSET = 16;
  private static final double RADIUS = 6;

  /** The distance from the middle of a lane to the gap below its band. */
  private static final double ROOM = 20;

  TuneChart() {
    super(
        "tune",
        "Response time and possible data loss",
        "Settings further left are faster, and settings higher up can lose less data. Settings"
            + " above and to the left of the line meet the requirement. Bars show the 90 %"
            + " confidence interval. Hollow markers were measured only in short"
            + " trials.");
  }

  @Override
  public List<TuneResult> panels(RunView run) {
    return run.tuned().stream().toList();
  }

  @Override
  public String message(List<TuneResult> panels) {
    return new TuneWords(panels.getFirst()).headline();
  }

  @Override
  public boolean drawable(List<TuneResult> panels) {
    return panels.getFirst().settings().stream().anyMatch(setting -> setting.p99Ns() != null);
  }

  /** Returns the measured settings, by smallest allowed loss and then fastest first. */
  private static Lanes<TunedSetting> lanes(TuneResult result) {
    String statistic = result.plotted().statistic();
    List<TunedSetting> measured =
        result.notable().stream()
            .filter(setting -> setting.time(statistic).isPresent())
            .sorted(
                Comparator.comparing(TunedSetting::mayLoseNs, SMALLEST_FIRST)
                    .thenComparing(TunedSetting::mayLoseBytes, SMALLEST_FIRST)
                    .thenComparingLong(it -> it.time(statistic).orElseThrow().ns()))
            .toList();
    return new Lanes<>(Lanes.bands(measured, s -> "may lose " + s.mayLose().inWords()), false);
  }

  /** Orders bounds, with null as unbounded. */
  private static final Comparator<Long> SMALLEST_FIRST =
      Comparator.nullsLast(Comparator.naturalOrder());

  @Override
  public Columns<TunedSetting> numbers(TuneResult result) {
    return Columns.of(result.settings())
        .text("setting", TunedSetting::setting)
        .number("p99", setting -> Quantities.time(setting.p99Ns()))
        .number("90 % interval", TuneChart::interval)
        .number("blocks", setting -> Integer.toString(setting.blocks()))
        .text("may lose", setting -> setting.mayLose().inWords())
        .text(
            "remark",
            s -> Phrases.joined("; ", s.place().inWords(), s.inUse() ? "in use" : "", s.reason()));
  }

  private static String interval(TunedSetting setting) {
    return setting.p99LowNs() == null
        ? Quantities.NONE
        : Quantities.time(setting.p99LowNs()) + " to " + Quantities.time(setting.p99HighNs());
  }

  @Override
  public void draw(List<TuneResult> panels, List<TuneResult> ofAllRuns, Canvas canvas) {
    LogScale times = LogScale.around(ofAllRuns.stream().flatMap(TuneChart::shownNs));
    for (TuneResult result : panels) {
      Lanes<TunedSetting> lanes = lanes(result);
      Frame bands = canvas.strip(lanes.panelHeight()).between(Lanes.HEAD, Lanes.AXIS);
      Frame frame = bands.within(INSET, INSET);
      lanes.grounds(canvas, bands);
      String statistic = result.plotted().statistic();
      canvas.axisBelow(frame, times, Quantities::exactTime, statistic + " response time");
      List<Lane<TunedSetting>> rows = lanes.rows(bands);
      double lowest =
          rows.stream()
              .filter(lane -> result.allows(lane.row()))
              .mapToDouble(lane -> lane.y() + ROOM)
              .max()
              .orElse(bands.top());
      asked(result, lowest, times, frame, canvas);
      lanes.names(canvas, bands);
      rows.forEach(lane -> draw(result, lane, frame, times, canvas));
    }
  }

  private static Stream<Number> shownNs(TuneResult result) {
    StoredObjective objective = result.plotted();
    return Stream.concat(
        Stream.ofNullable(objective.limitNs()),
        result.notable().stream()
            .flatMap(setting -> setting.time(objective.statistic()).stream())
            .flatMap(time -> Stream.of(time.ns(), time.lowNs(), time.highNs())));
  }

  /** Outlines the region that meets the requirement: left of the limit and within the loss. */
  private static void asked(
      TuneResult result, double bottom, LogScale times, Frame frame, Canvas canvas) {
    if (result.plotted().limitNs() == null) {
      canvas.line("promise", frame.left(), bottom, frame.right(), bottom);
      return;
    }
    double x = frame.x(times, result.plotted().limitNs());
    double top = frame.top() - 18;
    canvas.path("promise", SvgPath.from(x, top).to(x, bottom).to(frame.left() - INSET, bottom));
    Lanes.beside(canvas, "best", frame, x, x, frame.top() - 12, "required: " + result.bounds());
  }

  private static void draw(
      TuneResult result, Lane<TunedSetting> lane, Frame frame, LogScale times, Canvas canvas) {
    TunedSetting setting = lane.row();
    TunedSetting.Time time = setting.time(result.plotted().statistic()).orElseThrow();
    boolean best = setting.equals(result.best());
    double y = lane.y();
    double x = frame.x(times, (double) time.ns());
    boolean verified = best || setting.place() == Place.RUNNER_UP;
    double radius = best ? RADIUS + 2 : RADIUS;
    double left = x - radius;
    double right = x + radius;
    if (time.lowNs() != null) {
      left = Math.min(left, frame.x(times, time.lowNs()));
      right = Math.max(right, frame.x(times, time.highNs()));
      canvas.line("interval", left, y, right, y);
    }
    String cssClass = "mark c0" + (verified ? "" : " hollow") + (best ? " chosen" : "");
    canvas
        .circle(cssClass, x, y, radius)
        .tooltip(
            "%s: %s %s in %s"
                .formatted(
                    setting.setting(),
                    time.statistic(),
                    Quantities.time(time.ns()),
                    Quantities.count(setting.blocks(), "load test")));
    String label = best ? "best label inband" : "label inband";
    Lanes.beside(canvas, label, frame, left, right, y, setting.setting() + remark(setting, best));
  }

  /** Returns a label for what a mark's position does not show: the fastest need not be the best. */
  private static String remark(TunedSetting setting, boolean best) {
    if (best) {
      return " · " + setting.place().inWords();
    }
    boolean troubled = setting.place() == Place.RUNNER_UP && setting.reason() != null;
    return troubled ? " · " + setting.reason().replaceFirst(":.*", "") : "";
  }
}
