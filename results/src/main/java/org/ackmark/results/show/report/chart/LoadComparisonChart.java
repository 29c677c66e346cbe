package org.ackmark.results.show.report.chart;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.judge.answer.LoadCurve;
import org.ackmark.results.judge.tradeoff.LoadNames;
import org.ackmark.results.judge.tradeoff.LoadRanking.Row;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.model.Status;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.LinePlot.Spread;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Picture.LegendEntry;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.text.Columns;

/** Draws the latency of all logs against the offered rate, with a plot for each percentile. */
final class LoadComparisonChart extends Chart<LoadComparisonChart.Curves> {
  private static final double HEIGHT = 282;

  /** The lines of one run. */
  record Curves(List<LoadCurve> all, LoadNames names, String sentence) {

    List<Statistic> statistics() {
      return Stream.of(names.slo().plotted(), Statistic.P99, Statistic.P50).distinct().toList();
    }

    SeriesStyle style(LoadCurve curve) {
      return new SeriesStyle(all.indexOf(curve));
    }

    /** The latency of an overloaded log only tells how long it was measured. */
    List<Row> drawn(LoadCurve curve, Statistic statistic) {
      long highest = curve.highest().map(Row::rate).orElse(0L);
      return (names.hasLadder() ? curve.ladder() : curve.steps())
          .stream().filter(it -> it.rate() <= highest && it.ns(statistic) != null).toList();
    }
  }

  private record Step(String name, Row row) {}

  LoadComparisonChart() {
    super(
        "loads",
        "Response time against throughput",
        "Each line is a log, and lower is faster. Hollow markers were disturbed, or missed their"
            + " rate in a block. Both axes are logarithmic.");
  }

  @Override
  public List<Curves> panels(RunView run) {
    LoadNames names = LoadNames.of(run.run().profile(), run.observations());
    List<LoadCurve> curves = LoadCurve.of(names, run.observations());
    return LoadCurve.comparison(names, run.observations())
        .or(() ->
            Optional.of("Response times and their objective")
                .filter(_ -> names.profile().has("slo") && !curves.isEmpty()))
        .filter(_ -> run.tuned().isEmpty() && !curves.isEmpty())
        .map(sentence -> new Curves(curves, names, sentence))
        .stream()
        .toList();
  }

  @Override
  public String message(List<Curves> panels) {
    String text = panels.getFirst().sentence;
    return text.contains(". ") ? text : text.replaceFirst("\\.$", "");
  }

  @Override
  public Columns<?> numbers(Curves curves) {
    return Columns.of(
            curves.all.stream()
                .flatMap(curve -> curve.steps().stream().map(it -> new Step(curve.name(), it)))
                .toList())
        .text("log", Step::name)
        .number("offered/s", step -> Quantities.rate(step.row.rate()))
        .number("p50", step -> Quantities.time(step.row.ns(Statistic.P50)))
        .number("p99", step -> Quantities.time(step.row.p99Ns()))
        .number("blocks", step -> Integer.toString(step.row.blocks().size()))
        .text("status", step -> Words.status(step.row.summary().mark()));
  }

  @Override
  public Picture picture(List<Curves> panels, AllRuns<Curves> all) {
    Curves curves = panels.getFirst();
    GeneratorFloor floor = GeneratorFloor.of(curves.all);
    return floor.explainedIn(
        new Picture()
            .legend(
                curves.all.stream()
                    .map(it -> new LegendEntry(curves.style(it), false, key(it)))
                    .toList())
            .plots(
                2, curves.statistics().stream().map(it -> floor.under(plot(curves, it))).toList())
            .note(workload(curves.all))
            .note("Markers: median of the blocks. Bands: their range.")
            .note("Dotted: the highest sustained rate."));
  }

  private static String workload(List<LoadCurve> curves) {
    Point point = curves.getFirst().point();
    boolean oneSize =
        curves.stream().allMatch(it -> it.point().recordBytes() == point.recordBytes());
    return "%s of %s, %s arrivals."
        .formatted(
            point.usesStore() ? "Puts" : "Records",
            oneSize ? Quantities.size(point.recordBytes()) : "several sizes",
            point.arrival().orElse("unknown"));
  }

  /** Names stand apart from the plots, where nothing that points to them looks like a curve. */
  private static String key(LoadCurve curve) {
    String fate =
        curve
            .highest()
            .map(it ->
                curve.overload().isEmpty() ? "" : ", up to " + Quantities.number(it.rate()) + "/s")
            .orElse(", no rate sustained");
    return curve.name() + fate + "; promises to survive " + curve.point().guarantee().label();
  }

  private static LinePlot plot(Curves curves, Statistic statistic) {
    Axis rates = new Axis(Spacing.LOGARITHMIC, "offered commits/s", Quantities::roundRate);
    LinePlot plot =
        new LinePlot(
            statistic.label() + " response time", "", rates, Axis.latency("response"), HEIGHT);
    for (LoadCurve curve : curves.all) {
      SeriesStyle style = curves.style(curve);
      List<Row> steps = curves.drawn(curve, statistic);
      curve.steps().forEach(step -> rates.covering((double) step.rate()));
      curve
          .highest()
          .filter(_ -> curve.overload().isPresent())
          .ifPresent(it -> plot.rules("line thin dotted " + style.colour(), (double) it.rate()));
      plot.band(style, steps.stream().map(step -> spread(step, statistic)).toList())
          .line("", style, "", steps.stream().map(step -> spot(curve, step, statistic)));
    }
    return plot.objective(statistic.label(), curves.names.slo().limitNs(statistic));
  }

  private static Spread spread(Row step, Statistic statistic) {
    DoubleSummaryStatistics ns =
        step.nsByBlock(statistic).values().stream().mapToDouble(it -> it).summaryStatistics();
    return new Spread((double) step.rate(), ns.getMin(), ns.getMax());
  }

  private static Spot spot(LoadCurve curve, Row step, Statistic statistic) {
    Double ns = step.ns(statistic);
    String tooltip =
        "%s%s: %s %s"
            .formatted(
                curve.name(), step.point().offeredWords(), statistic.label(), Quantities.time(ns));
    return new Spot((double) step.rate(), ns, step.summary().mark() != Status.OK, tooltip);
  }
}
