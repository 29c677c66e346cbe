package org.ackmark.results.report;

import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Limit;
import org.ackmark.results.Observation;
import org.ackmark.results.Quantities;
import org.ackmark.results.Status;
import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.crash.LossLabels;
import org.ackmark.results.report.svg.Canvas;
import org.ackmark.results.report.svg.Element;
import org.ackmark.results.report.svg.Frame;
import org.ackmark.results.report.svg.LogScale;
import org.ackmark.results.report.svg.SvgPath;
import org.ackmark.results.report.view.PointResult;
import org.ackmark.results.report.view.Words;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Throughput;
import org.ackmark.results.summary.WriteAmplification;
import org.ackmark.results.table.MetricColumn;

/**
 * Renders the HTML table that ranks log variants for one workload. Each durability guarantee has
 * its own {@code tbody}, so sorting never mixes guarantees.
 */
final class RankedTable {
  /** The columns that a small screen hides, with the classes of their cells. */
  private static final Map<String, String> FOLDED =
      Map.of(
          "guarantee",
          "promised",
          "each block",
          "folded strip",
          "p50",
          "folded",
          "p99.9",
          "folded");

  private final RankedPoints ranking;
  private final List<String> names;
  private final String id;
  private final List<Column> columns;

  /**
   * Creates the table; {@code narrow} omits the columns that fit only on the page of a single run.
   */
  RankedTable(RankedPoints ranking, List<String> names, String id, boolean narrow) {
    this.ranking = ranking;
    this.names = names;
    this.id = id;
    this.columns = columns(narrow);
  }

  /** A column's heading, alignment and cells. */
  private record Column(
      String head, boolean numeric, BiFunction<PointResult, Integer, Element> cell) {}

  Element element() {
    Element head = Element.of("tr").add(Html.text("th", "variant").with("scope", "col"));
    columns.forEach(column -> head.add(headOf(column)));
    Element table =
        Element.of("table", "ranked")
            .add(Html.text("caption", ranking.work().titled(" · ")))
            .add(Element.of("thead").add(head));
    int row = 0;
    for (var group : ranking.byGuarantee().entrySet()) {
      table.add(body(group.getKey(), group.getValue(), row));
      row += group.getValue().size();
    }
    return Html.scrolling("Ranked table: " + ranking.work().titled(", "), table);
  }

  private static Element headOf(Column column) {
    Element head = Element.of("th").with("scope", "col");
    int per = column.head.indexOf("/commit") + 1;
    if (per > 0) { // on two lines, so that the heading is no wider than its numbers
      head.text(column.head.substring(0, per));
      head.add(Html.text("span", "per", column.head.substring(per)));
    } else {
      head.text(column.head);
    }
    return placed(column, column.numeric ? head.also("number") : head);
  }

  private static Element placed(Column column, Element cell) {
    String folded = FOLDED.get(column.head);
    return folded == null ? cell : cell.also(folded);
  }

  private Element body(Guarantee guarantee, List<PointResult> points, int firstRow) {
    Element promise =
        Element.of("th", "promise")
            .with("scope", "rowgroup")
            .with("colspan", Integer.toString(columns.size() + 1))
            .add(Html.text("span", "Survives " + guarantee.label()))
            .text(" ")
            .add(Html.text("span", "quiet", guarantee.sentence()));
    Element body = Element.of("tbody").add(Element.of("tr").add(promise));
    for (int i = 0; i < points.size(); i++) {
      body.add(row(points.get(i), firstRow + i));
    }
    return body;
  }

  private Element row(PointResult measured, int number) {
    Element name = Element.of("th").with("scope", "row").add(swatch(measured, number));
    name.add(Html.text("span", "name", measured.name()));
    if (measured.summary().worst() != Status.OK) { // faint if the values come from other blocks
      String weight = measured.summary().mark() == Status.OK ? "quiet" : "mark-word";
      name.text(" ").add(Html.text("span", weight, fate(measured)));
    }
    boolean struck = ranking.run().struckOut(measured);
    if (struck) {
      name.text(" ").add(Html.text("span", "mark-word", "violates its guarantee"));
    }
    WriteAmplification.excessive(measured.summary())
        .ifPresent(found -> name.add(Html.text("span", "note gap", "writes " + found.factor())));
    Limit limit = measured.summary().limit();
    if (limit != null) {
      name.add(
          Html.text("span", "note", "bottleneck: " + limit.words()).with("title", limit.details()));
    }
    Element row = struck ? Element.of("tr", "struck") : Element.of("tr");
    row.add(name);
    columns.forEach(column -> row.add(placed(column, column.cell.apply(measured, number))));
    return row;
  }

  private static String fate(PointResult measured) {
    Status worst = measured.summary().worst();
    long count = measured.count(worst);
    int all = measured.all().size();
    return count == all ? Words.status(worst) : Words.status(worst) + " " + count + " of " + all;
  }

  /** Returns the mark that identifies this variant in the charts. */
  private Element swatch(PointResult measured, int number) {
    Canvas canvas = new Canvas(14, names);
    canvas.strip(14);
    canvas.style(measured.name()).mark(canvas, 7, 7, 4.5, false);
    String title = "Chart marker for " + measured.name();
    return canvas
        .drawing(id + "-k" + number, title, "The colour and shape that identify this variant")
        .with("class", "swatch");
  }

  /**
   * Returns the columns. A known loss replaces the guarantee, which each group's heading repeats.
   */
  private List<Column> columns(boolean narrow) {
    List<PointResult> points = ranking.points();
    boolean lossKnown = points.stream().anyMatch(m -> ranking.run().lossOf(m).isPresent());
    List<Column> all = new ArrayList<>();
    all.add(
        lossKnown
            ? new Column("loss", true, (m, _) -> loss(m))
            : new Column("guarantee", false, (m, _) -> Html.text("td", m.guarantee().label())));
    all.add(
        new Column(
            "writers", true, (m, _) -> number(Words.writers(m.point()), m.point().writers())));
    BlockStrip strip = new BlockStrip(points);
    String pace = Throughput.unit(points.getFirst().summary());
    List<Summary> rows = points.stream().map(PointResult::summary).toList();
    for (MetricColumn metric : narrow ? MetricColumn.of(rows) : MetricColumn.ofPage(rows)) {
      boolean rate = metric.name().equals(pace);
      all.add(
          new Column(
              metric.name(), true, (m, _) -> rate ? rate(m, metric) : cell(metric, m.summary())));
      if (rate) {
        all.add(
            new Column(
                "each block",
                false,
                (m, row) -> Element.of("td").add(strip.draw(id + "-s" + row, m))));
      }
    }
    return all.stream().filter(column -> !narrow || !FOLDED.containsKey(column.head)).toList();
  }

  private Element loss(PointResult measured) {
    CrashRow loss = ranking.run().lossOf(measured).orElse(null);
    if (loss == null) {
      return measured.guarantee() == Guarantee.NOTHING
          ? Html.text("td", "number", "all")
              .with("title", "not crash-tested because this variant writes no files")
          : Html.text("td", "number quiet", "not measured");
    }
    if (ranking.run().losses().syncsDropped() && !loss.broken()) {
      return Html.text("td", "number", LossLabels.UNBOUNDED)
          .with("title", LossLabels.SYNCS_DROPPED);
    }
    Element cell =
        Html.text("td", loss.broken() ? "number broken" : "number", LossLabels.lost(loss));
    if (loss.crashClass() == CrashClass.SIMULATED) {
      cell.text(" ").add(Html.text("span", "note", "simulated"));
    }
    return cell.with(
        "title", loss.broken() ? loss.reason() : "may lose " + LossLabels.allowed(loss.log()));
  }

  private static Element number(String text, double value) {
    return Html.text("td", "number", Words.unbroken(text))
        .with("data-value", Double.toString(value));
  }

  private static Element cell(MetricColumn column, Summary summary) {
    Number value = column.value().apply(summary);
    if (value != null) {
      return number(column.words().apply(value), value.doubleValue());
    }
    String why = column.whyNot().apply(summary);
    return Element.of("td", "number")
        .add(Html.text("abbr", Quantities.NONE).with("title", why).with("aria-label", why));
  }

  /** Returns the median rate, with the range of its blocks below it. */
  private static Element rate(PointResult measured, MetricColumn column) {
    Double median = Throughput.of(measured.summary());
    if (median == null) {
      return cell(column, measured.summary());
    }
    DoubleSummaryStatistics rates = measured.contender().rates().summaryStatistics();
    Element cell = Element.of("td", "number").with("data-value", Double.toString(median));
    cell.add(Html.text("strong", Quantities.rate(median)));
    if (measured.summary().used() > 1) {
      cell.add(Html.text("span", "range", range(rates)));
    }
    return cell;
  }

  /** Shortens large rates, so that their range is not much wider than their median. */
  private static String range(DoubleSummaryStatistics rates) {
    return rates.getMax() < 100_000
        ? Quantities.rate(rates.getMin()) + " to " + Quantities.rate(rates.getMax())
        : Quantities.shortRate(rates.getMin()) + " to " + Quantities.shortRate(rates.getMax());
  }

  /** Draws the throughput of each block as a dot, on one scale for the whole table. */
  private static final class BlockStrip {
    private static final Frame FRAME = new Frame(5, 2, 96, 16);
    private static final double MIDDLE = 10;

    private final LogScale rates;

    BlockStrip(List<PointResult> points) {
      rates = LogScale.around(points.stream().flatMapToDouble(point -> point.contender().rates()));
    }

    Element draw(String id, PointResult measured) {
      List<String> values = new ArrayList<>();
      SvgPath dots = new SvgPath();
      List<Double> rings = new ArrayList<>();
      for (Observation observation : measured.all()) {
        Double rate = Throughput.of(observation);
        if (rate != null) {
          boolean valid = observation.status() == Status.OK;
          String mark = valid ? "" : " (" + Words.status(observation.status()) + ")";
          values.add(Quantities.rate(rate) + mark);
          if (valid) {
            dots.dot(FRAME.x(rates, rate), MIDDLE);
          } else {
            rings.add(FRAME.x(rates, rate));
          }
        }
      }
      Canvas canvas = new Canvas(FRAME.right() + 5, List.of());
      canvas.strip(20);
      canvas.line("rail", FRAME.left(), MIDDLE, FRAME.right(), MIDDLE);
      canvas.path("dots", dots);
      rings.forEach(x -> canvas.circle("ring", x, MIDDLE, 3));
      Double median = Throughput.of(measured.summary());
      if (median != null) {
        double x = FRAME.x(rates, median);
        canvas.line("median", x, 3, x, 17);
      }
      return canvas.drawing(
          id,
          "Throughput per measurement block for "
              + measured.name()
              + ", "
              + Words.load(measured.point()),
          "In " + Throughput.unit(measured.summary()) + ": " + String.join(", ", values));
    }
  }
}
