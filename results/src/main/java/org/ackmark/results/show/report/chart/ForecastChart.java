package org.ackmark.results.show.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.Mark;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.Terms;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.Lane;
import org.ackmark.results.show.report.plot.LanePlot;
import org.ackmark.results.show.report.plot.LanePlot.Label;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Picture.LegendEntry;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.svg.SeriesStyle;
import org.ackmark.results.show.report.svg.Shape;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.text.Columns;

/**
 * Plots measured quorum commit latency against the latency predicted from each node's round-trip
 * and sync times.
 */
final class ForecastChart extends Chart<ForecastChart.Group> {
  /** A time within this factor of its prediction counts as predicted. */
  private static final double AS_PREDICTED = 1.1;

  private static final double BAR = 6;
  private static final double MARK = 4;
  private static final double LANE = 33;

  record Pair(String name, Double measuredNs, Double predictedNs) {
    boolean known() {
      return measuredNs != null && predictedNs != null && predictedNs > 0;
    }

    double factor() {
      return measuredNs / predictedNs;
    }

    String times() {
      return known() ? Quantities.times(factor()) + "×" : Quantities.NONE;
    }
  }

  record Row(PointResult point, Replication quorum) {
    /** Returns a metric; null if it is unknown. */
    private Double metric(String name) {
      Double value = point.summary().metrics().get(name);
      return value != null && value >= 0 ? value : null;
    }

    Pair p50() {
      Long p50Ns = point.summary().latency().p50Ns();
      return new Pair(
          "p50", p50Ns == null ? null : Double.valueOf(p50Ns), metric("predictedP50Ns"));
    }

    Pair p99() {
      return new Pair("p99", point.p99Ns(), metric("predictedP99Ns"));
    }

    Double networkNs() {
      return metric("networkP50Ns");
    }

    Double syncNs() {
      return metric("syncP50Ns");
    }

    boolean unreliable() {
      return point.summary().worst() != Status.OK;
    }

    List<Pair> pairs() {
      return Stream.of(p50(), p99()).filter(Pair::known).toList();
    }

    String answers() {
      return Quorums.reads(quorum) + Terms.quorum(quorum.writeQuorum(), quorum.replicas());
    }

    Label words() {
      return new Label(
          unreliable() ? Mark.UNRELIABLE.note(quorum.level()) : quorum.level(),
          pairs().stream().map(it -> it.name + " " + it.times()).collect(Collectors.joining(", ")),
          false);
    }

    String label() {
      return answers() + " " + quorum.level();
    }
  }

  record Group(String title, List<Row> rows) {}

  private static Stream<Row> rows(List<Group> groups) {
    return groups.stream().flatMap(group -> group.rows.stream());
  }

  ForecastChart() {
    super(
        "forecast",
        "Measured and predicted commit latency",
        "A commit waits for W of N replicas. Hollow markers show predicted latency: the round-trip"
            + " plus sync time of the W-th fastest node, with all nodes probed independently and"
            + " concurrently. Filled markers show measured latency. The bar between them is"
            + " queueing delay, and the number is measured divided by predicted latency. A dashed"
            + " line means faster than predicted. The small bar splits the predicted median into"
            + " network time (left, pale) and sync time (right, solid).");
  }

  @Override
  public List<Group> panels(RunView run) {
    List<PointResult> known =
        run.withoutFaults().stream()
            .filter(point -> point.replicated() && new Row(point, Quorums.of(point)).p50().known())
            .toList();
    return Quorums.groups(known).entrySet().stream()
        .map(e ->
            new Group(
                e.getKey(), e.getValue().stream().map(p -> new Row(p, Quorums.of(p))).toList()))
        .toList();
  }

  @Override
  public String message(List<Group> groups) {
    Comparator<Row> byFactor = Comparator.comparingDouble(row -> row.p50().factor());
    Row worst = rows(groups).max(byFactor).orElseThrow();
    Row best = rows(groups).min(byFactor).orElseThrow();
    double greatest = worst.p50().factor();
    double smallest = best.p50().factor();
    if (greatest < AS_PREDICTED) {
      return smallest > 1 / AS_PREDICTED
          ? "Median commit latency matched the prediction within 10 %: almost no queueing"
          : String.format(
              Locale.ROOT,
              "No queueing: median commit latency was as low as %.0f %% of the prediction (%s)",
              100 * smallest,
              best.label());
    }
    String times =
        Stream.of(smallest, greatest)
            .map(Quantities::times)
            .distinct()
            .collect(Collectors.joining(" to "));
    String where = rows(groups).count() == 1 ? "" : " (highest: " + worst.label() + ")";
    return "Median commit latency was %s times the predicted network and sync time%s: the rest is queueing"
        .formatted(times, where);
  }

  @Override
  public String remark(List<Group> groups, List<Group> all) {
    return rows(groups).anyMatch(Row::unreliable)
        ? "Rows marked ~ include unreliable measurements."
        : "";
  }

  @Override
  public Columns<Row> numbers(Group group) {
    Columns<Row> columns =
        Columns.of(group.rows)
            .text("what", _ -> group.title)
            .text("W of N", Row::answers)
            .text("level", row -> row.quorum.level());
    for (Function<Row, Pair> pair : List.<Function<Row, Pair>>of(Row::p50, Row::p99)) {
      String name = pair.apply(group.rows.getFirst()).name;
      columns
          .number(name, row -> Quantities.time(pair.apply(row).measuredNs))
          .number("predicted " + name, row -> Quantities.time(pair.apply(row).predictedNs))
          .number("times", row -> pair.apply(row).times());
    }
    return columns
        .number("network", row -> Quantities.time(row.networkNs()))
        .number("sync", row -> Quantities.time(row.syncNs()));
  }

  @Override
  public Picture picture(List<Group> groups, AllRuns<Group> all) {
    List<LegendEntry> keys = new ArrayList<>();
    for (String quantile : List.of("p50", "p99")) {
      keys.add(new LegendEntry(style(quantile), true, quantile + " predicted"));
      keys.add(new LegendEntry(style(quantile), false, quantile + " measured"));
    }
    keys.add(new LegendEntry(Shape.SQUARE, "network", "network"));
    keys.add(new LegendEntry(Shape.SQUARE, "sync", "sync"));
    Picture picture = new Picture().legend(keys);
    for (Group group : groups) {
      // The shares have their own axis, since lengths on a logarithmic one do not add up.
      Axis shares = new Axis(Spacing.EXACT, "%", Quantities::plain).covering(100);
      LanePlot<Row> plot =
          new LanePlot<>(group.rows, Row::answers, Row::words, LANE)
              .column("latency", 4, Axis.latency("submit to acknowledgement"), ForecastChart::pairs)
              .column("predicted median", 1.3, shares, ForecastChart::split);
      picture.heading(group.title).plots(1, List.of(plot));
    }
    return picture;
  }

  private static void split(Row row, Lane lane) {
    Double network = row.networkNs();
    Double sync = row.syncNs();
    if (network != null && sync != null && network + sync > 0) {
      double percent = 100 * network / (network + sync);
      String tooltip =
          "%s: the predicted median consists of network time %s and sync time %s"
              .formatted(row.label(), Quantities.time(network), Quantities.time(sync));
      lane.bar("network", 0, percent, BAR, null).bar("sync", percent, 100, BAR, tooltip);
    }
  }

  private static SeriesStyle style(String quantile) {
    return new SeriesStyle(quantile.equals("p50") ? 0 : 1);
  }

  /** Marks each prediction, the measured value, and the line between them. */
  private static void pairs(Row row, Lane lane) {
    for (Pair pair : row.pairs()) {
      SeriesStyle style = style(pair.name);
      String between = pair.factor() >= 1 ? "queued " : "line thin dashed ";
      String tooltip =
          "%s %s: %s, predicted %s, %s"
              .formatted(
                  row.label(),
                  pair.name,
                  Quantities.time(pair.measuredNs),
                  Quantities.time(pair.predictedNs),
                  pair.times());
      lane.shifted(style.index() == 0 ? -BAR : BAR)
          .line(between + style.colour(), pair.predictedNs, pair.measuredNs)
          .mark(style.shape(), style.marker(true), pair.predictedNs, MARK, null)
          .mark(style.shape(), style.marker(false), pair.measuredNs, MARK, tooltip);
    }
  }
}
