package org.ackmark.results.show.report;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.history.Annotation;
import org.ackmark.results.judge.history.History;
import org.ackmark.results.judge.history.LeftOut;
import org.ackmark.results.judge.history.Series;
import org.ackmark.results.judge.history.Session;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Terms;
import org.ackmark.results.show.gate.Headline;
import org.ackmark.results.show.gate.HistoryTable;
import org.ackmark.results.show.report.chart.HistoryChart;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.svg.Element;
import org.ackmark.results.show.report.view.Words;

/**
 * Renders a history as one HTML page: the verdict, and a chart for each benchmark, open regressions
 * first and removed benchmarks last. Single use.
 */
public final class HistoryPage {
  private static final double CHART_WIDTH = 575;
  private static final int MAX_LISTED = 20;
  private static final int MAX_NAMED = 5;

  /**
   * The numbers of latest runs that the reader can choose. Each has a drawing with its own axes.
   */
  private static final List<Integer> WINDOWS = List.of(10, 30, 100);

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
    List<Element> sections = new ArrayList<>();
    addSection(sections, "open", "Open regressions", open);
    addSection(
        sections,
        "others",
        open.isEmpty() ? "Benchmarks" : "Other benchmarks",
        closed(it -> !it.removed() && it.failure() == null));
    addSection(
        sections,
        "missing",
        "Without a result in the latest run",
        closed(it -> it.failure() != null));
    addSection(sections, "removed", "No longer measured", closed(Series::removed));
    String heading = new Headline(history).text();
    Element header = PageFrame.header(heading).add(verdicts());
    if (!sections.isEmpty()) {
      header.add(Html.text("p", "subtitle", span())).add(legend()).add(controls());
    }
    return new PageFrame("Ackmark: " + heading, toolVersion)
        .render(
            header,
            sections,
            Element.of("footer")
                .add(Html.text("h2", "Annotations and changes"))
                .add(details())
                .add(runs));
  }

  private List<Series> closed(Predicate<Series> which) {
    return history.series().stream().filter(it -> it.openSince() == null).filter(which).toList();
  }

  private Element verdicts() {
    List<String> items = new ArrayList<>();
    history.latest().forEach(it -> items.add(it.text()));
    List<String> missing = history.failures().stream().map(Series::title).toList();
    if (!missing.isEmpty()) {
      items.add("No result: " + Phrases.first(MAX_NAMED, ", ", missing));
    }
    Stream.ofNullable(history.unknownOrder()).forEach(items::add);
    return Html.list("latest", items.stream().map(Words::sentence).toList());
  }

  /** The script shows these, since they do nothing without it. */
  private Element controls() {
    int longest = history.series().stream().mapToInt(it -> it.sessions().size()).max().orElse(0);
    Element window = Element.of("select").with("name", "last").add(option("", "all"));
    windows(longest).forEach(runs -> window.add(option(runs.toString(), "the last " + runs)));
    Element filter = Element.of("input").with("type", "search").with("name", "filter");
    return Element.of("div", "controls")
        .with("hidden", "")
        .add(Element.of("label").text("Name contains ").add(filter))
        .add(Element.of("label").text("Runs ").add(window))
        .add(Element.of("output"));
  }

  private static Element option(String value, String text) {
    return Html.text("option", text).with("value", value);
  }

  private static List<Integer> windows(int runs) {
    return WINDOWS.stream().filter(it -> it < runs).toList();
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
    String description = "The lines and dots of the charts below";
    return Html.figure(HistoryChart.legend(), CHART_WIDTH, "key", "Legend", description)
        .also("history");
  }

  private void addSection(List<Element> sections, String id, String heading, List<Series> some) {
    if (some.isEmpty()) {
      return;
    }
    List<int[]> ofRuns =
        some.stream().map(it -> it.sessions().stream().mapToInt(this::number).toArray()).toList();
    Element grid =
        Element.of("div", "pair")
            .add(
                IntStream.range(0, some.size())
                    .parallel()
                    .mapToObj(i -> card(id + "-" + (i + 1), some.get(i), ofRuns.get(i)))
                    .toList());
    sections.add(Html.section(id, "", heading).also("history").add(grid));
  }

  private static Element card(String id, Series series, int[] runs) {
    String state =
        Phrases.joined("; ", series.failure(), series.regression().orElseGet(() -> latest(series)));
    String points =
        IntStream.range(0, runs.length)
            .mapToObj(i ->
                runs[i]
                    + "="
                    + Quantities.metricValue(series.metric(), series.sessions().get(i).value()))
            .collect(Collectors.joining("|"));
    String metric =
        series.metric() + (series.higherIsBetter() ? ", higher is better" : ", lower is better");
    boolean fails = series.openSince() != null || series.failure() != null;
    Element card =
        Element.of("article")
            .with("id", id)
            .with("data-points", points)
            .add(Html.text("h3", Phrases.joined(" · ", series.title(), series.cpu())))
            .add(Html.text("p", fails ? "warning" : "faint", state));
    series.notes().forEach(note -> card.add(Html.text("p", "faint", note)));
    card.add(figure(id, series, state));
    for (int window : windows(runs.length)) {
      Series latest =
          series.withSessions(series.sessions().subList(runs.length - window, runs.length));
      card.add(
          figure(id + "-" + window, latest, state)
              .with("data-last", Integer.toString(window))
              .with("hidden", ""));
    }
    return card.add(Html.text("p", "caption", Phrases.joined("; ", metric, series.origin())));
  }

  private static Element figure(String id, Series series, String description) {
    Picture picture = new HistoryChart(series).picture();
    return Html.figure(picture, CHART_WIDTH, id, "Values by run", description);
  }

  private static String latest(Series series) {
    Session last = series.sessions().getLast();
    String value = Quantities.metricValue(series.metric(), last.value()) + " on " + last.day();
    return last.gate() == null
        ? value + ": " + Terms.cell(Terms.INCONCLUSIVE)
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
          String name =
              run.commit() == null ? "run " + run.run() : "commit %.12s".formatted(run.commit());
          String notes =
              Stream.concat(events(run), Stream.ofNullable(run.note()))
                  .distinct()
                  .collect(Collectors.joining("; "));
          runs.add(Html.text("li", Phrases.joined(" · ", verdict, run.day(), name, notes)));
          return numbers.size();
        });
  }

  private static Stream<String> events(Session run) {
    return Stream.concat(
        Stream.ofNullable(run.setupChange()), run.annotations().stream().map(Annotation::text));
  }

  private Element details() {
    Stream<String> later =
        history.series().stream().flatMap(it -> it.annotations().stream()).map(HistoryTable::dated);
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
