package org.ackmark.results.show.report.chart;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.ackmark.results.judge.tune.TuneResult;
import org.ackmark.results.judge.tune.TunedSetting;
import org.ackmark.results.judge.tune.TunedSetting.Place;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.Lane;
import org.ackmark.results.show.report.plot.LanePlot;
import org.ackmark.results.show.report.plot.LanePlot.Label;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.svg.Shape;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.table.TuneWords;
import org.ackmark.results.text.Columns;

/**
 * Plots the log settings that {@code ackmark tune} tested. The axes are the limited percentile and
 * the data that a crash could lose. An outline marks the region that meets the user's requirement.
 */
final class TuneChart extends Chart<TuneResult> {
  private static final double LANE = 25;
  private static final double RADIUS = 6;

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
  private static List<TunedSetting> measured(TuneResult result) {
    String statistic = result.drawnObjective().plotted().label();
    return result.notable().stream()
        .filter(setting -> setting.time(statistic).isPresent())
        .sorted(
            Comparator.comparing(TunedSetting::mayLoseNs, SMALLEST_FIRST)
                .thenComparing(TunedSetting::mayLoseBytes, SMALLEST_FIRST)
                .thenComparingLong(it -> it.time(statistic).orElseThrow().ns()))
        .toList();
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
  public Picture picture(List<TuneResult> panels, AllRuns<TuneResult> all) {
    TuneResult result = panels.getFirst();
    Slo objective = result.drawnObjective();
    double limit =
        Objects.requireNonNullElse(
            objective.limitNs(objective.plotted()), Double.POSITIVE_INFINITY);
    Axis times = Axis.latency(objective.plotted().label() + " response time");
    LanePlot<TunedSetting> plot =
        new LanePlot<>(
            measured(result),
            it -> "may lose " + it.mayLose().inWords(),
            it -> label(it, it.equals(result.best())),
            LANE);
    plot.column("", 1, times, (setting, lane) -> mark(result, setting, lane))
        .outline(limit, result::allows, "required: " + result.bounds());
    return Picture.of(1, Stream.of(plot));
  }

  private static void mark(TuneResult result, TunedSetting setting, Lane lane) {
    TunedSetting.Time time = setting.time(result.drawnObjective().plotted().label()).orElseThrow();
    boolean best = setting.equals(result.best());
    if (time.lowNs() != null) {
      lane.interval("interval", time.lowNs().doubleValue(), time.highNs().doubleValue());
    }
    String tests = Quantities.count(setting.blocks(), "load test");
    lane.mark(
        Shape.CIRCLE,
        best ? "mark c0 chosen" : setting.place() == Place.RUNNER_UP ? "mark c0" : "mark c0 hollow",
        (double) time.ns(),
        RADIUS,
        "%s: %s %s in %s"
            .formatted(setting.setting(), time.statistic(), Quantities.time(time.ns()), tests));
  }

  /** Adds what a mark's position does not show: the fastest need not be the best. */
  private static Label label(TunedSetting setting, boolean best) {
    boolean troubled = setting.place() == Place.RUNNER_UP && setting.reason() != null;
    String remark =
        best ? setting.place().inWords() : troubled ? setting.reason().replaceFirst(":.*", "") : "";
    return new Label(Phrases.joined(" · ", setting.setting(), remark), "", best);
  }
}
