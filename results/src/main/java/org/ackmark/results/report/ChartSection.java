package org.ackmark.results.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.report.chart.AllRuns;
import org.ackmark.results.report.chart.Chart;
import org.ackmark.results.report.plot.Picture;
import org.ackmark.results.report.svg.Element;
import org.ackmark.results.report.view.RunView;
import org.ackmark.results.text.Columns;

/**
 * Renders one chart as an HTML report section with a headline, drawing and data table for each
 * benchmark run. Not thread-safe.
 */
final class ChartSection<P> {
  private static final double BROAD = 1040;
  private static final double HALF = 510;

  private final Chart<P> chart;
  private final AllRuns<P> ofAllRuns;

  /** The picture of each run, by its index. */
  private final List<Picture> pictures = new ArrayList<>();

  private ChartSection(Chart<P> chart, List<RunView> runs) {
    this.chart = chart;
    this.ofAllRuns = AllRuns.of(chart, runs);
    for (RunView run : runs) {
      List<P> panels = runs.size() == 1 ? ofAllRuns.panels() : chart.shown(chart.panels(run));
      boolean drawable = !panels.isEmpty() && chart.drawable(panels);
      pictures.add(drawable ? chart.picture(panels, ofAllRuns) : new Picture());
    }
    Picture.shareAxes(pictures);
  }

  /** Returns the section; empty if no run has data for the chart. */
  static <P> Optional<Element> of(Chart<P> chart, List<RunView> runs) {
    ChartSection<P> section = new ChartSection<>(chart, runs);
    if (section.ofAllRuns.panels().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(runs.size() == 1 ? section.single(runs.getFirst()) : section.pair(runs));
  }

  /**
   * Returns the section of a run that has data for the chart, for a page whose heading is its
   * message.
   */
  static <P> Element untitled(Chart<P> chart, RunView run) {
    return new ChartSection<>(chart, List.of(run))
        .filled(Element.of("div").with("id", chart.id), run);
  }

  private Element single(RunView run) {
    return filled(Html.section(chart.id, chart.heading, chart.message(ofAllRuns.panels())), run);
  }

  private Element filled(Element section, RunView run) {
    List<P> all = chart.panels(run);
    List<P> panels = chart.shown(all);
    if (chart.drawable(panels)) {
      String caption = (chart.reading + " " + chart.remark(panels, all)).strip();
      section.add(figure(panels, 0, BROAD).add(Html.text("figcaption", caption)));
    }
    return section.add(numbers(panels));
  }

  private Element pair(List<RunView> runs) {
    return Html.section(chart.id, "Side by side", chart.heading)
        .add(Html.text("p", "quiet", chart.reading))
        .add(Html.beside(runs, true, this::side));
  }

  private List<Element> side(RunView run, int number) {
    List<P> all = chart.panels(run);
    List<P> panels = chart.shown(all);
    if (panels.isEmpty()) {
      return List.of(Html.text("p", "quiet", "This run has no data for this chart."));
    }
    Element caption = Html.text("figcaption", "unseen", chart.heading);
    return List.of(
        Html.text("p", "message", chart.message(panels)),
        figure(panels, number, HALF).add(caption),
        Html.text("p", "quiet", chart.remark(panels, all)),
        numbers(panels));
  }

  private Element figure(List<P> panels, int run, double broad) {
    return Html.figure(
        pictures.get(run), broad, chart.id + run, chart.message(panels), chart.reading);
  }

  private Element numbers(List<P> panels) {
    List<Columns<?>> tables = new ArrayList<>();
    panels.forEach(panel -> tables.add(chart.numbers(panel)));
    List<List<String>> rows = tables.stream().flatMap(table -> table.cells().stream()).toList();
    Element table = HtmlText.table("Data table: " + chart.heading, tables.getFirst().heads(), rows);
    return Html.folded("Data table", table);
  }
}
