package org.ackmark.results.show.report.chart;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.show.report.plot.Axis;
import org.ackmark.results.show.report.plot.Lane;
import org.ackmark.results.show.report.plot.LanePlot;
import org.ackmark.results.show.report.plot.LanePlot.Label;
import org.ackmark.results.show.report.plot.Picture;
import org.ackmark.results.show.report.plot.Spacing;
import org.ackmark.results.show.report.view.PointResult;
import org.ackmark.results.show.report.view.RunView;
import org.ackmark.results.show.report.view.Words;
import org.ackmark.results.text.Columns;

/** Draws bar charts of the I/O cost of a commit: syncs, bytes written and device flushes. */
final class CostChart extends Chart<CostChart.Row> {
  private static final double LANE = 25;
  private static final double BAR = 11;

  /** Below this many syncs per commit, several commits share a sync. */
  private static final double SHARED = 0.95;

  /** Further rows appear only in the table. */
  private static final int MAX_ROWS = 60;

  private record Bars(String title, Function<Row, Double> value) {}

  private static final List<Bars> KINDS =
      List.of(
          new Bars("syncs per commit", Row::syncs),
          new Bars("bytes per byte of record", Row::bytes),
          new Bars("device flushes per sync", row -> row.cost().deviceFlushesPerSync()));

  record Row(PointResult point, String load) {
    Cost cost() {
      return point.summary().cost();
    }

    Double syncs() {
      return cost().syncsPerCommit();
    }

    Double bytes() {
      Double bytes = cost().bytesPerCommit();
      int recordBytes = point.point().recordBytes();
      return bytes == null || recordBytes == 0 ? null : Double.valueOf(bytes / recordBytes);
    }

    /** Returns whether the point writes or syncs at all. */
    boolean writes() {
      return Stream.of(syncs(), bytes()).anyMatch(value -> value != null && value > 0);
    }
  }

  CostChart() {
    super(
        "costs",
        "Device work per commit",
        "Shorter bars mean less I/O. Fewer than 1 sync per commit means that commits share syncs."
            + " Bytes written beyond the record size are headers and padding. More than 1 flush per"
            + " sync means that the file system adds flushes. Fewer than 1 flush per sync means"
            + " that syncs were merged or did not reach the device.");
  }

  @Override
  public List<Row> panels(RunView run) {
    var groups = SharedLoad.groups(run.ofSingleLogs());
    List<Row> rows = new ArrayList<>();
    groups.forEach((load, points) ->
        points.stream()
            .sorted(Comparator.comparing(PointResult::summary, Summary.ORDER))
            .map(point -> new Row(point, load.among(groups.keySet())))
            .filter(Row::writes)
            .forEach(rows::add));
    return rows;
  }

  @Override
  public String message(List<Row> rows) {
    Guarantee strongest =
        rows.stream().map(row -> row.point.guarantee()).max(Guarantee::compareTo).orElseThrow();
    Optional<Row> fewest =
        rows.stream()
            .filter(row -> row.point.guarantee() == strongest)
            .filter(row -> row.syncs() != null && row.syncs() > 0)
            .min(Comparator.comparingDouble(Row::syncs));
    if (fewest.isPresent() && fewest.get().syncs() < SHARED) {
      Row row = fewest.get();
      var point = row.point.point();
      String load = row.load.replace(Words.load(point), Words.loadInFull(point));
      return "One sync of %s covers %s commits with %s"
          .formatted(row.point.name(), Quantities.times(1 / row.syncs()), load);
    }
    if (rows.stream().anyMatch(row -> row.syncs() == null)) {
      return "Sync counts are missing for some measurements";
    }
    return "No commit that survives %s %s"
        .formatted(
            Words.survived(strongest),
            fewest.isPresent() ? "shares a sync with other commits" : "waits for a sync");
  }

  @Override
  public String remark(List<Row> rows, List<Row> all) {
    return rows.size() <= MAX_ROWS
        ? ""
        : "The chart shows the first %s of %s rows. The table lists all rows."
            .formatted(MAX_ROWS, rows.size());
  }

  @Override
  public Columns<Row> numbers(Row row) {
    Columns<Row> columns =
        Columns.of(List.of(row))
            .text("variant", _ -> row.point.name())
            .text("load", Row::load)
            .text("guarantee", _ -> row.point.guarantee().label());
    KINDS.forEach(kind -> columns.number(kind.title, _ -> Quantities.ratio(kind.value.apply(row))));
    return columns;
  }

  @Override
  public Picture picture(List<Row> rows, AllRuns<Row> all) {
    List<Row> first = rows.subList(0, Math.min(MAX_ROWS, rows.size()));
    LanePlot<Row> plot =
        new LanePlot<>(first, Row::load, row -> new Label(row.point.name(), "", false), LANE);
    for (Bars kind : KINDS) {
      if (rows.stream().map(kind.value).anyMatch(Objects::nonNull)) {
        Axis axis = new Axis(Spacing.FROM_ZERO, kind.title, Quantities::plain).covering(1);
        plot.column(kind.title, 1, axis, (row, lane) -> bar(kind, row, lane));
      }
    }
    return Picture.of(1, Stream.of(plot));
  }

  private static void bar(Bars kind, Row row, Lane lane) {
    Double value = kind.value.apply(row);
    if (value != null) {
      String text = Quantities.ratio(value);
      String tooltip = row.point.name() + ", " + row.load + ": " + text + " " + kind.title;
      lane.bar("bar", 0, value, BAR, tooltip).value(value, text);
    }
  }
}
