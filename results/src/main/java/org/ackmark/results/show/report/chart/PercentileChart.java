package org.ackmark.results.show.report.chart;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.view.Distribution;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.store.latency.Timing;
import org.ackmark.results.text.Columns;

/**
 * Plots latency by percentile on a logarithmic axis, so that p90, p99 and p99.9 are evenly spaced.
 */
final class PercentileChart extends Chart<PercentileChart.Panel> {
  /** The quantiles that the message can cite, as one commit in this many, rarest first. */
  private static final List<Double> SHARES = List.of(1000.0, 100.0, 10.0);

  /** The ticks of the percentiles, as the number of their nines. */
  private static final List<Double> NINES =
      List.of(Math.log10(Distribution.MEDIAN), 1.0, 2.0, 3.0, 4.0, 5.0, 6.0, 7.0, 8.0);

  private static final double HEIGHT = 190;

  record Curve(PointResult point, Timing timing, Distribution distribution) {
    String name() {
      return point.name();
    }

    String load() {
      return Words.load(point.point());
    }

    boolean fromIntendedStart() {
      return timing == Timing.RESPONSE;
    }

    /** Returns a point of the curve, which has a marker at each nine. */
    private Spot spot(Distribution.Step step) {
      double nines = Math.log10(step.oneIn());
      boolean marked = nines > 0.5 && Math.abs(nines - Math.rint(nines)) < 1e-9;
      String tooltip =
          "%s, %s: %s %% within %s"
              .formatted(name(), timing.label(), nine(step.oneIn()), Quantities.time(step.ns()));
      return new Spot(nines, step.ns(), point.unreliable(), marked ? tooltip : null);
    }

    Double ns(double oneIn) {
      OptionalDouble ns = distribution.nsOf(oneIn);
      return ns.isEmpty() ? null : ns.getAsDouble();
    }
  }

  record Panel(String title, Guarantee guarantee, List<Curve> curves) {}

  private static List<Curve> curves(List<Panel> panels) {
    return panels.stream().flatMap(panel -> panel.curves.stream()).toList();
  }

  private static boolean anyFromIntendedStart(List<Panel> panels) {
    return curves(panels).stream().anyMatch(Curve::fromIntendedStart);
  }

  PercentileChart() {
    super(
        "percentiles",
        "Tail latency",
        "Commit latency by percentile, for all measurement blocks combined. A flat line means"
            + " consistent latency. Each line ends at the highest percentile that at least ten"
            + " commits exceed.");
  }

  @Override
  public List<Panel> panels(RunView run) {
    List<Panel> panels = new ArrayList<>();
    var groups = SharedLoad.groups(run.ofSingleLogs());
    groups.forEach((load, points) -> panels.addAll(panels(load.among(groups.keySet()), points)));
    List<PointResult> held =
        run.withoutFaults().stream()
            .filter(point -> point.offered() && point.summary().worst() == Status.OK)
            .toList();
    List<PointResult> highestHeld =
        Groups.by(held, PointResult::name).values().stream()
            .map(rates ->
                Collections.max(rates, Comparator.comparingDouble(PointResult::offeredPerSecond)))
            .toList();
    panels.addAll(panels("highest sustained rate", highestHeld));
    return panels;
  }

  private static List<Panel> panels(String title, List<PointResult> points) {
    List<Curve> curves = new ArrayList<>();
    for (PointResult point : points) {
      for (Timing timing : Timing.values()) {
        point.distribution(timing).ifPresent(found -> curves.add(new Curve(point, timing, found)));
      }
    }
    curves.sort(Comparator.comparing((Curve curve) -> curve.point.guarantee()).reversed());
    return Groups.by(curves, curve -> curve.point.guarantee()).entrySet().stream()
        .map(e -> new Panel(title, e.getKey(), e.getValue()))
        .toList();
  }

  @Override
  public String message(List<Panel> panels) {
    Guarantee strongest =
        panels.stream().map(Panel::guarantee).max(Comparator.naturalOrder()).orElseThrow();
    List<Curve> all =
        curves(panels).stream().filter(curve -> curve.point.guarantee() == strongest).toList();
    List<Curve> valid = all.stream().filter(curve -> !curve.point.unreliable()).toList();
    if (valid.isEmpty()) {
      return "None of these latency measurements is reliable";
    }
    return SHARES.stream()
        .filter(oneIn -> valid.stream().allMatch(curve -> curve.ns(oneIn) != null))
        .findFirst()
        .map(oneIn ->
            "Among the %s%svariants that survive %s, %s"
                .formatted(
                    valid.size() < all.size() ? "reliably measured " : "",
                    all.stream().anyMatch(curve -> curve.point.replicated()) ? "" : "unreplicated ",
                    Words.survived(strongest),
                    longest(valid, oneIn)))
        .orElse("There are too few commits to compare tail latencies");
  }

  /** Names the curve with the longest tail, at a quantile that all curves reach. */
  private static String longest(List<Curve> curves, double oneIn) {
    Curve longest = curves.stream().max(Comparator.comparingDouble(c -> c.ns(oneIn))).orElseThrow();
    return "%s with %s has the longest tail: 1 commit in %s takes %s, %s times its median"
        .formatted(
            longest.name(),
            Words.loadInFull(longest.point.point()),
            Quantities.number(Math.round(oneIn)),
            Quantities.time(longest.ns(oneIn)),
            Quantities.times(longest.ns(oneIn) / longest.ns(Distribution.MEDIAN)));
  }

  @Override
  public String remark(List<Panel> panels, List<Panel> all) {
    return anyFromIntendedStart(panels)
        ? "Dashed lines show service time (from submission). Solid lines show response time (from"
            + " the scheduled start)."
        : "";
  }

  /** Formats a quantile as a percentile without its unit. */
  private static String nine(double oneIn) {
    return Quantities.plain(100 - 100 / oneIn);
  }

  @Override
  public Columns<Curve> numbers(Panel panel) {
    Columns<Curve> columns =
        Columns.of(panel.curves)
            .text("variant", Curve::name)
            .text("load", Curve::load)
            .text("guarantee", _ -> panel.guarantee.label())
            .text("from", curve -> curve.fromIntendedStart() ? "intended start" : "submit");
    for (double oneIn : List.of(Distribution.MEDIAN, 10.0, 100.0, 1000.0, 10_000.0)) {
      columns.number(nine(oneIn) + " %", curve -> Quantities.time(curve.ns(oneIn)));
    }
    return columns
        .number("longest", curve -> Quantities.time(curve.distribution.maxNs()))
        .number("commits", curve -> Quantities.number(curve.distribution.count()));
  }

  @Override
  public Picture picture(List<Panel> panels, AllRuns<Panel> all) {
    int across = Math.max(2, Groups.by(panels, Panel::guarantee).size());
    boolean twofold = anyFromIntendedStart(panels);
    Picture picture = new Picture();
    for (List<Panel> row : Groups.by(panels, Panel::title).values()) {
      picture.plots(across, row.stream().map(panel -> plot(panel, twofold, all)).toList());
    }
    return picture;
  }

  /** If both timings are shown, service time is dashed and only one is named. */
  private static LinePlot plot(Panel panel, boolean twofold, AllRuns<Panel> all) {
    Axis rarity =
        new Axis(Spacing.PADDED, "% of commits", nines -> nine(Math.pow(10, nines)))
            .ticked(NINES)
            .covering(2);
    String subtitle = "survives " + panel.guarantee.label();
    LinePlot plot = new LinePlot(panel.title, subtitle, rarity, Axis.latency("commit"), HEIGHT);
    for (Curve curve : panel.curves) {
      boolean named =
          curve.fromIntendedStart()
              || panel.curves.stream()
                  .noneMatch(c -> c.name().equals(curve.name()) && c.fromIntendedStart());
      String dash = twofold && !curve.fromIntendedStart() ? "dashed" : "";
      plot.line(
          named ? curve.name() : "",
          all.style(curve.name()),
          dash,
          curve.distribution.steps().stream().map(curve::spot));
    }
    return plot;
  }
}
