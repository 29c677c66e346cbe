package org.ackmark.results.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.Quantities;
import org.ackmark.results.history.Annotation;
import org.ackmark.results.history.GateMark;
import org.ackmark.results.history.History;
import org.ackmark.results.history.LeftOut;
import org.ackmark.results.history.Series;
import org.ackmark.results.history.Session;
import org.ackmark.results.report.chart.HistoryChart;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Element;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.text.Phrases;

/**
 * Renders a history as one HTML page: open regressions first, and a chart for each benchmark.
 * Single use.
 */
public final class HistoryPage {
  private static final double CHART_WIDTH = 575;
  private static final int MAX_LISTED = 20;

  private final History history;

  /** The texts of the runs, which all charts share, and their numbers. */
  private final Map<List<Object>, Integer> numbers = new HashMap<>();

  private final Element runs = Element.of("ol").with("id", "runs").with("hidden", "");

  private HistoryPage(History history) {
    this.history = history;
  }

  /** Returns the page as HTML, made by this version of Ackmark. */
  public static String render(History history, String toolVersion) {
    return new HistoryPage(history).render(toolVersion);
  }

  private String render(String toolVersion) {
    List<Series> open = history.regressions();
    List<Series> others = history.series().stream().filter(it -> it.openSince() == null).toList();
    List<Element> sections = new ArrayList<>();
    if (!open.isEmpty()) {
      sections.add(section("open", "Open regressions", open));
    }
    if (!others.isEmpty()) {
      sections.add(section("others", open.isEmpty() ? "Benchmarks" : "Other benchmarks", others));
    }
    String heading = heading(open.size());
    Element header =
        PageFrame.header(heading).add(Html.text("p", "subtitle", span())).add(legend());
    return new PageFrame("Ackmark: " + heading, toolVersion)
        .render(
            header,
            sections,
            Element.of("footer")
                .add(Html.text("h2", "Annotations and changes"))
                .add(details())
                .add(runs));
  }

  private String heading(int open) {
    long judged = history.series().stream().filter(HistoryPage::isJudged).count();
    long rest = history.series().size() - judged;
    return judged == 0
        ? "No verdict yet: the gate needs four valid runs, and judges only the primary metric"
        : "%s in %s%s"
            .formatted(
                open == 0 ? "No open regression" : Quantities.count(open, "open regression"),
                Quantities.count(judged, "benchmark"),
                rest == 0 ? "" : "; " + rest + " more not judged");
  }

  /** A benchmark that is no longer measured may have ended with a failure. */
  private static boolean isJudged(Series series) {
    GateMark last = series.sessions().getLast().gate();
    return series.openSince() != null || (last != null && !last.verdict().isOpen());
  }

  private Stream<Session> sessions() {
    return history.series().stream().flatMap(it -> it.sessions().stream());
  }

  private String span() {
    Comparator<Session> byTime = Comparator.comparing(Session::startedAt);
    return sessions()
        .min(byTime)
        .map(first ->
            "Runs from %s to %s. Point at a run, or use the arrow keys, for its date and commit. The vertical axes need not start at zero."
                .formatted(first.day(), sessions().max(byTime).orElseThrow().day()))
        .orElse("");
  }

  private static Element legend() {
    Element legend = Element.of("ul", "legend history");
    BiConsumer<String, String> item =
        (cssClass, name) -> {
          Canvas canvas = new Canvas(22, List.of());
          HistoryChart.sample(canvas, cssClass);
          legend.add(
              Element.of("li")
                  .add(canvas.drawing("key-" + cssClass.replace(' ', '-'), name, ""))
                  .text(name));
        };
    item.accept("reference", "reference");
    item.accept("limit", "limit");
    item.accept("dots suspect", "suspect");
    item.accept("dots failed", "failed");
    item.accept("dots accepted", "accepted");
    item.accept("dots excluded", "disturbed");
    item.accept("setup", "machine or profile changed");
    item.accept("annotated", "annotation");
    return legend;
  }

  private Element section(String id, String heading, List<Series> some) {
    List<int[]> ofRuns =
        some.stream().map(it -> it.sessions().stream().mapToInt(this::number).toArray()).toList();
    Element grid =
        Element.of("div", "pair")
            .add(
                IntStream.range(0, some.size())
                    .parallel()
                    .mapToObj(i -> card(id + "-" + (i + 1), some.get(i), ofRuns.get(i)))
                    .toList());
    return Html.section(id, "", heading).also("history").add(grid);
  }

  private static Element card(String id, Series series, int[] runs) {
    String state = series.regression().orElseGet(() -> latest(series));
    Element figure =
        Html.figure(
            CHART_WIDTH,
            (width, size) -> {
              Canvas canvas = new Canvas(width, List.of());
              new HistoryChart(series).draw(canvas);
              return canvas.drawing(id + size.charAt(0), "Values by run", state);
            });
    String points =
        IntStream.range(0, runs.length)
            .mapToObj(i ->
                runs[i]
                    + "="
                    + Quantities.metricValue(series.metric(), series.sessions().get(i).value()))
            .collect(Collectors.joining("|"));
    String metric =
        series.metric() + (series.higherIsBetter() ? ", higher is better" : ", lower is better");
    return Element.of("article")
        .with("id", id)
        .add(Html.text("h3", series.title()))
        .add(Html.text("p", series.openSince() == null ? "faint" : "warning", state))
        .add(
            figure
                .with("data-points", points)
                .add(Html.text("figcaption", Phrases.joined("; ", metric, series.origin()))));
  }

  private static String latest(Series series) {
    Session last = series.sessions().getLast();
    String value = Quantities.metricValue(series.metric(), last.value()) + " on " + last.day();
    return last.gate() == null
        ? value + ": not judged"
        : "%s: %s, %s from the reference"
            .formatted(
                value,
                last.gate().verdict().label(),
                Quantities.change(100 * (last.value() / last.gate().reference() - 1)));
  }

  private int number(Session run) {
    String verdict = run.accepted() != null ? "accepted" : run.failed() ? "failed" : "";
    return numbers.computeIfAbsent(
        Arrays.asList(
            run.run(), run.startedAt(), verdict, run.note(), run.setupChange(), run.annotations()),
        _ -> {
          String commit = run.commit() == null ? "" : "commit %.12s".formatted(run.commit());
          String notes =
              Stream.concat(events(run), Stream.ofNullable(run.note()))
                  .distinct()
                  .collect(Collectors.joining("; "));
          runs.add(
              Html.text(
                  "li",
                  Phrases.joined(" · ", verdict, run.day(), commit, "run " + run.run(), notes)));
          return numbers.size();
        });
  }

  private static Stream<String> events(Session run) {
    return Stream.concat(
        Stream.ofNullable(run.setupChange()), run.annotations().stream().map(Annotation::text));
  }

  private Element details() {
    Stream<String> later =
        history.series().stream()
            .flatMap(it -> it.annotations().stream())
            .map(it -> it.date() + ": " + it.text());
    Element list = Element.of("ul", "warnings");
    Stream.concat(
            sessions()
                .filter(it -> it.setupChange() != null || !it.annotations().isEmpty())
                .flatMap(run -> events(run).map(it -> run.day() + ": " + it)),
            later)
        .distinct()
        .sorted(Comparator.reverseOrder())
        .forEach(it -> list.add(Html.text("li", it)));
    Groups.by(history.leftOut(), it -> Phrases.joined(": ", it.point(), it.reason()), LeftOut::run)
        .forEach((reason, names) ->
            list.add(
                Html.text(
                    "li", "Left out: " + Phrases.first(MAX_LISTED, ", ", names) + ": " + reason)));
    return list.empty()
        ? Html.text(
            "p",
            "quiet",
            "There are no annotations, and no changes of machine or profile were recorded.")
        : list;
  }
}
