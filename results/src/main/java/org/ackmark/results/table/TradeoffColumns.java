package org.ackmark.results.table;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.ackmark.results.Quantities;
import org.ackmark.results.Replication;
import org.ackmark.results.Zoning;
import org.ackmark.results.summary.Throughput;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Footnotes;
import org.ackmark.results.tradeoff.RowLoss;
import org.ackmark.results.tradeoff.RowNames;
import org.ackmark.results.tradeoff.Tradeoff;

/**
 * Defines the columns of the result table, for local, replicated and mixed rows alike. Not
 * thread-safe.
 *
 * @param rows the rows of one work
 * @param footnotes receives what qualifies a cell
 */
public record TradeoffColumns(List<Tradeoff> rows, Footnotes footnotes) {
  private static final String STRUCK_OUT = "-";

  /** Returns the names, the rate with its ratio, the latencies and the losses. */
  public Columns<Tradeoff> main() {
    Columns<Tradeoff> columns = names();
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
    addNamed(columns, "recovery", "snapshot");
    if (any(row -> row.ratio() != null)) {
      columns.number(
          "ratio",
          row -> row.ratio() != null ? row.ratio().times() : row.isReference() ? "1×" : STRUCK_OUT);
    }

    if (any(row -> row.lone() != null)) {
      addNamed(columns, "p99");
      columns.number(
          "1-writer",
          "p50",
          row -> row.loses().broken() ? STRUCK_OUT : Quantities.time(row.loneP50Ns()));
    } else {
      addNamed(columns, "p50", "predicted p50", "p99", "p99.9", "syncs/commit", "requests/op");
    }
    return showsLosses()
        ? losses(columns)
        : columns.text("guarantee", row -> row.point().guarantee().label());
  }

  /**
   * Returns the columns of {@link #main} that a narrow terminal may drop, least important first.
   */
  List<String> leastNeeded() {
    return List.of(
        "syncs/commit",
        "p99.9",
        "predicted p50",
        "p50",
        "guarantee",
        "95% CI",
        "ratio",
        "1-writer p50",
        "requests/op");
  }

  /** Returns the names with these metrics. */
  public Columns<Tradeoff> details(List<MetricColumn> metrics) {
    Columns<Tradeoff> columns = names();
    metrics.forEach(metric -> add(columns, metric));
    return columns;
  }

  /** Returns every metric of the rows. */
  public List<MetricColumn> metrics() {
    return MetricColumn.of(rows.stream().map(Tradeoff::summary).toList());
  }

  /** Without any test, one column with the guarantee says more than three empty ones. */
  public boolean showsLosses() {
    return any(row ->
        row.loses().broken() || row.loses().all().stream().anyMatch(loss -> loss.crashes() > 0));
  }

  private Columns<Tradeoff> names() {
    RowNames names = new RowNames(rows.stream().map(Tradeoff::point).toList());
    Columns<Tradeoff> columns = Columns.of(rows).text("log", row -> row.point().variant());
    if (names.replicated()) {
      columns.text("quorum", Tradeoff::quorum);
    }
    optional(columns, "mode", row -> names.mode(Zoning.anywhere(row.point())));
    optional(columns, "leader", row -> Zoning.of(row.point()).map(Zoning::leader).orElse(""));
    optional(columns, "without", row -> Zoning.of(row.point()).map(Zoning::down).orElse(""));
    optional(columns, "arm", row -> Objects.toString(row.arm(), ""));
    return columns;
  }

  private void optional(Columns<Tradeoff> columns, String head, Function<Tradeoff, String> cell) {
    if (any(row -> !cell.apply(row).isEmpty())) {
      columns.text(head, cell);
    }
  }

  private Columns<Tradeoff> losses(Columns<Tradeoff> columns) {
    columns
        .text("process", "crash", row -> cell(row.loses().processCrash()))
        .under(
            rows.getFirst().point().benchmark().equals("store-put")
                ? "puts lost in"
                : "commits lost in")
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
    return loss.caveat() == null ? label : footnotes.starred(label, loss.caveat());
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
