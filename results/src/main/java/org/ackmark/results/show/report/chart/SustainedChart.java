package org.ackmark.results.show.report.chart;

import java.util.List;
import java.util.stream.Stream;
import org.ackmark.results.judge.tradeoff.Sustained;
import org.ackmark.results.judge.tradeoff.Sustained.Interval;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.LinePlot;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spot;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.text.Columns;

/** Plots the rate over time of the rows that had a sustained run. */
final class SustainedChart extends Chart<Tradeoff> {
  private static final double HEIGHT = 220;

  SustainedChart() {
    super(
        "sustained",
        "Does the throughput last?",
        "Each line is a row that ran without a pause, with snapshots and a cleaned log.");
  }

  @Override
  public List<Tradeoff> panels(RunView run) {
    return !run.files().contains(Sustained.FILE)
        ? List.of()
        : run.tradeoffs().stream()
            .flatMap(it -> it.rows().stream())
            .filter(row -> row.hasSustainedRun() && row.sustained().intervals().size() > 1)
            .toList();
  }

  @Override
  public String message(List<Tradeoff> rows) {
    return rows.stream()
        .filter(row -> row.fall() != null)
        .map(row -> "The throughput of " + row.title() + " dropped " + row.fall().words())
        .findFirst()
        .orElse("No drop in throughput was confirmed under sustained load");
  }

  @Override
  public Columns<Interval> numbers(Tradeoff row) {
    return Columns.of(row.sustained().intervals())
        .text("row", _ -> row.title())
        .number("from", it -> Quantities.time(it.startNs()))
        .number("puts/s", it -> Quantities.rate(it.perSecond()));
  }

  @Override
  public Picture picture(List<Tradeoff> rows, AllRuns<Tradeoff> all) {
    LinePlot plot =
        new LinePlot("puts/s", "", Axis.seconds("seconds"), Axis.rate("puts/s"), HEIGHT);
    for (Tradeoff row : rows) {
      Stream<Spot> spots = row.sustained().intervals().stream().map(it -> spot(row, it));
      plot.line(row.title(), new SeriesStyle(rows.indexOf(row)), "", spots);
    }
    return Picture.of(1, Stream.of(plot));
  }

  private static Spot spot(Tradeoff row, Interval interval) {
    String tooltip = row.title() + ": " + Quantities.rate(interval.perSecond());
    return new Spot(interval.startNs() / 1e9, interval.perSecond(), false, tooltip);
  }
}
