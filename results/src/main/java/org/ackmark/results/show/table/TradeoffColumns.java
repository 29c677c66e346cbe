package org.ackmark.results.show.table;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.judge.tradeoff.RowLoss;
import org.ackmark.results.judge.tradeoff.Tail;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Replication;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Footnotes;

/**
 * Defines the columns of the result table, for local, replicated and mixed rows alike. Not
 * thread-safe.
 *
 * @param rows the rows of one work
 * @param footnotes receives what qualifies a cell
 */
public record TradeoffColumns(List<Tradeoff> rows, Footnotes footnotes, RowLayout layout) {
  private static final String STRUCK_OUT = "-";

  /** Creates the columns of a table that compares logs under each load. */
  public TradeoffColumns(List<Tradeoff> rows, Footnotes footnotes) {
    this(rows, footnotes, new LoadLayout(rows));
  }

  /** Returns the names, the rate with its ratio and its limit, the latencies and the losses. */
  public Columns<Tradeoff> main() {
    Columns<Tradeoff> columns = layout.names(rows);
    if (any(row -> row.healthy() != null)) {
      columns.number(
          "before",
          "fault",
          row ->
              row.healthy() == null || row.loses().broken()
                  ? STRUCK_OUT
                  : Quantities.rate(row.healthyPerSecond()));
    }
    metrics().stream().filter(it -> it.name().endsWith("/s")).forEach(it -> add(columns, it));
    if (any(row -> row.interval() != null && row.arm() == null)) {
      columns.number(
          "95%",
          "CI",
          row ->
              row.interval() == null || row.loses().broken()
                  ? STRUCK_OUT
                  : row.interval().plusMinus());
    }
    MetricColumn.brief(rows.stream().map(Tradeoff::summary).toList())
        .forEach(it -> add(columns, it));
    if (any(row -> row.ratio() != null || row.hasStopped())) {
      columns.number("ratio", TradeoffColumns::ratio);
    }
    layout.addComparisons(columns);
    if (any(row -> row.limit() != null)) {
      columns.text(
          LimitNotes.HEAD,
          row -> row.limit() == null || row.loses().broken() ? STRUCK_OUT : row.limit().cell());
    }
    Tail tail = Tail.of(rows);
    if (any(row -> row.lone() != null)) {
      addNamed(columns, tail.words());
      columns.number(
          "1-writer",
          "p50",
          row -> row.loses().broken() ? STRUCK_OUT : Quantities.time(row.loneP50Ns()));
    } else {
      addNamed(columns, layout.metrics(tail).toArray(String[]::new));
    }
    return showsLosses()
        ? losses(columns)
        : columns.text("guarantee", row -> row.point().guarantee().label());
  }

  private static String ratio(Tradeoff row) {
    if (row.hasStopped()) {
      return "stops";
    }
    return row.ratio() != null ? row.ratio().times() : row.isReference() ? "1×" : STRUCK_OUT;
  }

  /** Returns the names with these metrics. */
  public Columns<Tradeoff> details(List<MetricColumn> metrics) {
    Columns<Tradeoff> columns = layout.names(rows);
    metrics.forEach(metric -> add(columns, metric));
    return columns;
  }

  /** Returns every metric of the rows. */
  public List<MetricColumn> metrics() {
    return MetricColumn.of(rows.stream().map(Tradeoff::summary).toList());
  }

  /** Without any test, one column with the guarantee says more than three empty ones. */
  private boolean showsLosses() {
    return any(row ->
        row.loses().broken() || row.loses().all().stream().anyMatch(loss -> loss.crashes() > 0));
  }

  private Columns<Tradeoff> losses(Columns<Tradeoff> columns) {
    columns
        .text("process", "crash", row -> cell(row.loses().processCrash()))
        .under(TableKey.isPut(rows.getFirst()) ? "puts lost in" : "commits lost in")
        .text("power", "loss", row -> cell(row.loses().powerLoss()));
    return any(row -> Replication.of(row.point()).isPresent())
        ? columns.text(
            "machines",
            "may fail",
            row -> cell(row.loses().mayFail().label(), row.loses().mayFail().loss()))
        : columns;
  }

  private String cell(RowLoss loss) {
    return cell(loss.label(), loss);
  }

  private String cell(String label, RowLoss loss) {
    return loss.footnote().map(it -> footnotes.starred(label, it)).orElse(label);
  }

  private void addNamed(Columns<Tradeoff> columns, String... names) {
    for (String name : names) {
      metrics().stream().filter(it -> it.name().equals(name)).forEach(it -> add(columns, it));
    }
  }

  /** Nobody may compare the speed of a log that loses more than it promises. */
  private void add(Columns<Tradeoff> columns, MetricColumn metric) {
    boolean puts =
        metric.head().equals(Throughput.COMMITS)
            && rows.getFirst().point().benchmark().startsWith("store-");
    columns.number(
        metric.above(),
        puts ? "puts/s" : metric.head(),
        row ->
            row.loses().broken()
                ? STRUCK_OUT
                : Optional.ofNullable(metric.value(row.summary()))
                    .map(value ->
                        puts && value.doubleValue() >= 1e6
                            ? Quantities.ratio(value.doubleValue() / 1e6) + "M"
                            : metric.metric().words(value))
                    .orElse(Quantities.NONE));
  }

  private boolean any(Predicate<Tradeoff> test) {
    return rows.stream().anyMatch(test);
  }
}
