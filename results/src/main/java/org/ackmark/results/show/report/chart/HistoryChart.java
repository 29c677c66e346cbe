package org.ackmark.results.show.report.chart;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.history.GateMark;
import org.ackmark.results.judge.history.Series;
import org.ackmark.results.judge.history.Session;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Picture.LegendEntry;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.plot.Stroke;
import org.ackmark.results.show.report.svg.Shape;
import org.ackmark.results.stats.Standing;

/**
 * Plots one benchmark over its runs, with the gate's reference and limit. A page may have a hundred
 * thousand values, so all marks of a kind are one path, and the page's script finds the one under
 * the pointer.
 */
public record HistoryChart(Series series) {
  private static final double HEIGHT = 184;

  /** With more runs, a dot for each would hide the line. */
  private static final int MAX_DOTS = 40;

  /** Returns the legend of all charts. */
  public static Picture legend() {
    return new Picture()
        .legend(
            List.of(
                new LegendEntry(Shape.HORIZONTAL, "reference", "reference"),
                new LegendEntry(Shape.HORIZONTAL, "limit", "limit"),
                new LegendEntry(Shape.DOT, "dots suspect", "suspect"),
                new LegendEntry(Shape.DOT, "dots failed", "failed"),
                new LegendEntry(Shape.DOT, "dots accepted", "accepted"),
                new LegendEntry(Shape.DOT, "dots excluded", "disturbed"),
                new LegendEntry(Shape.VERTICAL, "setup", "machine or profile changed"),
                new LegendEntry(Shape.VERTICAL, "annotated", "annotation")));
  }

  public Picture picture() {
    List<Session> runs = series.sessions();
    Axis days = new Axis(Spacing.COUNTED, "", it -> runs.get((int) it).day());
    Axis values = new Axis(Spacing.CLOSE, series.metric(), this::label);
    GateMark latest = runs.getLast().gate();
    if (latest != null) { // the earlier limits of a young series are very wide
      double highest = runs.stream().map(Session::value).reduce(latest.reference(), Math::max);
      values.covering(latest.reference(), Math.min(latest.limit(), 2 * highest));
    }
    LinePlot plot =
        new LinePlot("", "", days, values, HEIGHT)
            .rules("setup", where(it -> it.setupChange() != null).asDoubleStream().toArray())
            .rules("annotated", where(it -> !it.annotations().isEmpty()).asDoubleStream().toArray())
            .path("reference", Stroke.STEPS, gates(GateMark::reference))
            .path("limit", Stroke.STEPS, gates(GateMark::limit))
            .path("values", Stroke.JOINED, spots(_ -> true))
            .path("dots", Stroke.DOTS, spots(_ -> runs.size() <= MAX_DOTS))
            .path("dots excluded", Stroke.DOTS, spots(Session::doubtful))
            .path("dots suspect", Stroke.DOTS, spots(HistoryChart::suspect))
            .path("dots failed", Stroke.DOTS, spots(Session::failed))
            .path("dots accepted", Stroke.DOTS, spots(it -> it.accepted() != null));
    return Picture.of(1, Stream.of(plot));
  }

  private static boolean suspect(Session run) {
    return run.gate() != null && run.gate().verdict() == Standing.State.SUSPECT;
  }

  private String label(double value) {
    String full = Quantities.metricValue(series.metric(), value);
    boolean longNumber = value >= 1e4 && full.matches("[\\d,.]+");
    return value == 0 ? "0" : longNumber ? Quantities.roundRate(value) : full;
  }

  private IntStream where(Predicate<Session> wanted) {
    return IntStream.range(0, series.sessions().size())
        .filter(i -> wanted.test(series.sessions().get(i)));
  }

  private Stream<Spot> spots(Predicate<Session> wanted) {
    return where(wanted).mapToObj(i -> new Spot(i, series.sessions().get(i).value()));
  }

  private Stream<Spot> gates(Function<GateMark, Double> value) {
    return where(it -> it.gate() != null)
        .mapToObj(i -> new Spot(i, value.apply(series.sessions().get(i).gate())));
  }
}
