package org.ackmark.results.show.report.chart;

import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.plot.Stroke;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.view.LatencySeries;
import org.ackmark.results.show.report.view.LatencySeries.Interval;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.text.Columns;

/** Draws throughput over time: the acknowledgements per second in each interval. */
final class ThroughputChart extends Chart<ThroughputChart.Panel> {
  private static final int MAX_PANELS = 8;

  /** A relative range below this counts as steady. */
  private static final double STEADY = 0.2;

  private static final double HEIGHT = 128;

  /** The two levels of a run in which throughput changed from one to the other. */
  private record Plateaus(double firstPerSecond, double secondPerSecond, double changeSeconds) {
    static Optional<Plateaus> of(LatencySeries block) {
      Map<String, Double> metrics = block.observation().metrics();
      Double first = metrics.get("plateau1PerSecond");
      Double second = metrics.get("plateau2PerSecond");
      Double change = metrics.get("plateauChangeAtSeconds");
      return first == null || second == null || change == null
          ? Optional.empty()
          : Optional.of(new Plateaus(first, second, change));
    }
  }

  /** One point, block by block. */
  record Panel(String name, String title, List<LatencySeries> blocks) {
    DoubleStream rates() {
      return blocks.stream().flatMap(b -> b.intervals().stream()).mapToDouble(Interval::perSecond);
    }

    /** Returns the range of the rates as a share of their median. */
    double unrest() {
      double[] sorted = rates().sorted().toArray();
      double middle = sorted[sorted.length / 2];
      return middle == 0 ? Double.MAX_VALUE : (sorted[sorted.length - 1] - sorted[0]) / middle;
    }
  }

  ThroughputChart() {
    super(
        "throughput",
        "Throughput over time",
        "Acknowledged commits per second in each interval. Each line is one measurement block,"
            + " dashed if unreliable. A flat line means that the average is representative. If"
            + " throughput shifted between two plateaus, both are drawn.",
        MAX_PANELS,
        "with the most variable throughput");
  }

  @Override
  public List<Panel> panels(RunView run) {
    return run.watched().stream()
        .map(point ->
            new Panel(
                point.name(),
                Words.title(point),
                point.blocks().stream().map(ThroughputChart::whole).toList()))
        .filter(panel -> panel.rates().findAny().isPresent())
        .sorted(Comparator.comparingDouble(Panel::unrest).reversed())
        .toList();
  }

  /** Drops intervals that were cut short at the end, since their rate is mostly noise. */
  private static LatencySeries whole(LatencySeries block) {
    double longest =
        block.intervals().stream().mapToDouble(Interval::lengthSeconds).max().orElse(0);
    return new LatencySeries(
        block.observation(),
        block.timing(),
        block.beginSeconds(),
        block.intervals().stream().filter(i -> i.lengthSeconds() > longest / 2).toList());
  }

  @Override
  public String message(List<Panel> panels) {
    for (Panel panel : panels) {
      for (LatencySeries block : panel.blocks) {
        if (Plateaus.of(block).isPresent()) {
          Plateaus plateaus = Plateaus.of(block).get();
          return "%s has two throughput plateaus: %s commits/s, then %s after %s"
              .formatted(
                  panel.title,
                  Quantities.rate(plateaus.firstPerSecond),
                  Quantities.rate(plateaus.secondPerSecond),
                  LatencySeries.seconds(plateaus.changeSeconds));
        }
      }
    }
    Panel worst = panels.getFirst();
    if (worst.unrest() < STEADY) {
      return String.format(
          Locale.ROOT,
          "Throughput is steady: no measurement varies by more than %.0f %%",
          Math.max(1, 100 * worst.unrest()));
    }
    DoubleSummaryStatistics rates = worst.rates().summaryStatistics();
    return "Least stable throughput: %s varies between %s and %s commits/s"
        .formatted(worst.title, Quantities.rate(rates.getMin()), Quantities.rate(rates.getMax()));
  }

  @Override
  public Columns<?> numbers(Panel panel) {
    List<Map.Entry<LatencySeries, Interval>> all =
        panel.blocks.stream()
            .flatMap(block -> block.intervals().stream().map(i -> Map.entry(block, i)))
            .toList();
    return Columns.of(all)
        .text("point", _ -> panel.title)
        .number("block", e -> Integer.toString(e.getKey().observation().block() + 1))
        .number("from", e -> LatencySeries.seconds(e.getValue().startSeconds()))
        .number("to", e -> LatencySeries.seconds(e.getValue().endSeconds()))
        .number("commits/s", e -> Quantities.rate(e.getValue().perSecond()));
  }

  @Override
  public Picture picture(List<Panel> panels, AllRuns<Panel> all) {
    return Picture.of(2, panels.stream().map(panel -> plot(panel, all.style(panel.name))));
  }

  private static LinePlot plot(Panel panel, SeriesStyle style) {
    LinePlot plot =
        new LinePlot(panel.title, "", Axis.seconds("seconds"), Axis.rate(panel.title), HEIGHT);
    for (LatencySeries block : panel.blocks) {
      plot.path(
          "line thin "
              + style.colour()
              + (block.observation().status() == Status.OK ? "" : " dashed"),
          Stroke.JOINED,
          block.intervals().stream().map(it -> new Spot(it.middle(), it.perSecond())),
          panel.title + ", block " + (block.observation().block() + 1));
      Plateaus.of(block)
          .ifPresent(levels ->
              plot.path(
                  "level",
                  Stroke.STEPS,
                  Stream.of(
                      new Spot(0, levels.firstPerSecond),
                      new Spot(levels.changeSeconds, levels.secondPerSecond))));
    }
    return plot;
  }
}
