package org.ackmark.results.show.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.show.report.chart.AllRuns;
import org.ackmark.results.show.report.chart.Chart;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.text.Columns;

/**
 * Renders one chart as an HTML report section with a headline, drawing and data table for each
 * benchmark run. Not thread-safe.
 */
final class ChartSection<P> {

  private static final double HALF = 510;

  private final Chart<P> chart;
  private final List<Side<P>> sides = new ArrayList<>();

  /** The panels of one run, those of them that are shown, and their picture if they have one. */
  private record Side<P>(List<P> all, List<P> shown, Optional<Picture> picture) {}

  private ChartSection(Chart<P> chart, List<RunView> runs) {
    this.chart = chart;
    List<List<P>> panels = runs.stream().map(chart::panels).toList();
    AllRuns<P> ofAllRuns =
        AllRuns.of(panels.stream().flatMap(it -> chart.shown(it).stream()).toList(), runs);
    for (List<P> all : panels) {
      List<P> shown = chart.shown(all);
      Optional<List<P>> drawn =
          Optional.of(shown).filter(it -> !it.isEmpty() && chart.drawable(it));
      sides.add(new Side<>(all, shown, drawn.map(it -> chart.picture(it, ofAllRuns))));
    }
    Picture.shareAxes(sides.stream().flatMap(side -> side.picture.stream()).toList());
  }

  /** Returns the section; empty if no run has data for the chart. */
  static <P> Optional<Element> of(Chart<P> chart, List<RunView> runs) {
    ChartSection<P> section = new ChartSection<>(chart, runs);
    if (section.sides.stream().allMatch(side -> side.shown.isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(runs.size() == 1 ? section.single() : section.pair(runs));
  }

  /**
   * Returns the section of a run that has data for the chart, for a page whose heading is its
   * message.
   */
  static <P> Element untitled(Chart<P> chart, RunView run) {
    return new ChartSection<>(chart, List.of(run)).filled(Element.of("div").with("id", chart.id));
  }

  private Element single() {
    return filled(Html.section(chart.id, chart.heading, chart.message(sides.getFirst().shown)));
  }

  private Element filled(Element section) {
    Side<P> side = sides.getFirst();
    String caption = (chart.reading + " " + chart.remark(side.shown, side.all)).strip();
    return section
        .add(figure(0, Html.BROAD, Html.text("figcaption", caption)))
        .add(numbers(side.shown));
  }

  private Element pair(List<RunView> runs) {
    return Html.section(chart.id, "Side by side", chart.heading)
        .add(Html.text("p", "quiet", chart.reading))
        .add(Html.beside(runs, true, (_, run) -> side(run)));
  }

  private List<Element> side(int run) {
    Side<P> side = sides.get(run);
    if (side.shown.isEmpty()) {
      return List.of(Html.text("p", "quiet", "This run has no data for this chart."));
    }
    List<Element> parts = new ArrayList<>();
    parts.add(Html.text("p", "message", chart.message(side.shown)));
    parts.addAll(figure(run, HALF, Html.text("figcaption", "unseen", chart.heading)));
    parts.add(Html.text("p", "quiet", chart.remark(side.shown, side.all)));
    parts.add(numbers(side.shown));
    return List.copyOf(parts);
  }

  private List<Element> figure(int run, double broad, Element caption) {
    Side<P> side = sides.get(run);
    return side.picture.stream()
        .map(it ->
            Html.figure(it, broad, chart.id + run, chart.message(side.shown), chart.reading)
                .add(caption))
        .toList();
  }

  private Element numbers(List<P> panels) {
    List<? extends Columns<?>> tables = panels.stream().map(chart::numbers).toList();
    List<List<String>> rows = tables.stream().flatMap(table -> table.cells().stream()).toList();
    Element table = HtmlText.table("Data table: " + chart.heading, tables.getFirst().heads(), rows);
    return Html.folded("Data table", table);
  }
}
