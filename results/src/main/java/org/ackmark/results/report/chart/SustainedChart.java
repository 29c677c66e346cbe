package org.ackmark.results.report.chart;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.Quantities;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.LinearScale;
import org.ackmark.results.report.svg.Plot;
import org.ackmark.results.report.svg.Plot.Spot;
import org.ackmark.results.report.svg.SeriesStyle;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.text.Columns;
import org.ackmark.results.tradeoff.Sustained;
import org.ackmark.results.tradeoff.Sustained.Interval;
import org.ackmark.results.tradeoff.Tradeoff;

/** Plots the rate over time of the rows that had a sustained run. */
final class SustainedChart extends Chart<Tradeoff> {
  private static final double HEIGHT = 300;
  private static final double NAMES = 170;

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
  public void draw(List<Tradeoff> rows, List<Tradeoff> ofAllRuns, Canvas canvas) {
    List<Interval> all =
        ofAllRuns.stream().flatMap(row -> row.sustained().intervals().stream()).toList();
    LinearScale seconds = LinearScale.upTo(all.stream().mapToDouble(it -> it.startNs() / 1e9));
    LinearScale rates = LinearScale.upTo(all.stream().mapToDouble(Interval::perSecond));
    Plot plot = new Plot(canvas, canvas.strip(HEIGHT), "puts/s", "", NAMES, seconds, rates);
    plot.up(Quantities::rate).across(Quantities::plain, "seconds");
    for (Tradeoff row : rows) {
      List<Spot> spots = new ArrayList<>();
      for (Interval interval : row.sustained().intervals()) {
        String tooltip = row.title() + ": " + Quantities.rate(interval.perSecond());
        spots.add(new Spot(interval.startNs() / 1e9, interval.perSecond(), false, tooltip));
      }
      plot.line(row.title(), new SeriesStyle(rows.indexOf(row)), "", spots);
    }
    plot.names();
  }
}
