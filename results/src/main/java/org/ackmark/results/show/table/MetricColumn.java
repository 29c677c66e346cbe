package org.ackmark.results.show.table;

import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.judge.summary.Summary;
import org.ackmark.results.judge.summary.Throughput;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo.Statistic;
import org.ackmark.results.text.Columns;

/** The column of a metric that has a heading, for the terminal, the report and their legends. */
public record MetricColumn(Metric metric) {
  /** These are shown even if no row has a value, and the legend says why. */
  private static final Set<Metric> ALWAYS =
      Set.of(Metric.P50_NS, Metric.P99_NS, Metric.P999_NS, Metric.SYNCS_PER_COMMIT);

  /** Runs store 0 for these where they do not apply. */
  private static final Set<Metric> OF_NETWORKS =
      Set.of(Metric.PREDICTED_P50_NS, Metric.REQUESTS_PER_OPERATION, Metric.WIRE_BYTES_PER_COMMIT);

  /** Returns the columns of a table with those rows, in their order. */
  public static List<MetricColumn> of(List<Summary> rows) {
    return Stream.of(Metric.values())
        .filter(metric -> metric.heading() != null)
        .map(MetricColumn::new)
        .filter(column -> ALWAYS.contains(column.metric) || rows.stream().anyMatch(column::known))
        .toList();
  }

  /** Returns those columns that no table of these rows leaves out. */
  static List<MetricColumn> brief(List<Summary> rows) {
    return of(rows).stream().filter(it -> it.metric.heading().isBrief()).toList();
  }

  /** Adds the {@link #brief} columns to a table of an open load. */
  static <R> Columns<R> addBrief(Columns<R> table, List<R> rows, Function<R, Summary> summary) {
    for (MetricColumn column : brief(rows.stream().map(summary).toList())) {
      table.number(column.above(), column.head(), row -> column.cell(summary.apply(row)));
    }
    return table;
  }

  private String cell(Summary row) {
    return known(row) ? metric.words(value(row)) : Quantities.NONE;
  }

  public String above() {
    return metric.heading().above();
  }

  public String head() {
    return metric.heading().head();
  }

  public String name() {
    return Columns.name(above(), head());
  }

  /** Returns a row's value; null if it is unknown. */
  public Number value(Summary row) {
    OptionalDouble value = metric.of(row.cost(), row.latency(), row.metrics());
    boolean applies =
        switch (metric) {
          case GETS_PER_SECOND, SCANS_PER_SECOND -> Throughput.ofReads(row);
          default -> value.orElse(0) != 0 || !OF_NETWORKS.contains(metric);
        };
    return applies && value.isPresent() ? value.getAsDouble() : null;
  }

  /** Returns why a row has no value. */
  public String whyNot(Summary row) {
    return switch (metric) {
      case COMMITS_PER_SECOND -> "this workload is not measured in commits";
      case GETS_PER_SECOND, SCANS_PER_SECOND -> "this workload is not measured in reads";
      case P50_NS -> tooFew(Statistic.P50, row);
      case P99_NS -> tooFew(Statistic.P99, row);
      case CLIENT_P99_NS ->
          row.latency().p99Ns() == null ? tooFew(Statistic.P99, row) : "it needs the histograms";
      case P999_NS -> tooFew(Statistic.P999, row);
      case SYNCS_PER_COMMIT -> "syncs were not counted";
      case EFFICIENCY ->
          row.point().guarantee().compareTo(Guarantee.PROCESS_CRASH) > 0
              ? "raw write-and-sync latency was not measured for this variant"
              : "acknowledged without a sync: disk speed does not limit the rate";
      case DEVICE_BYTES_PER_COMMIT -> "bytes written to the device were not recorded";
      case CPU_NS_PER_COMMIT -> "CPU time was not recorded";
      default ->
          OF_NETWORKS.contains(metric)
              ? "this row waits for no network, or that was not measured"
              : "it was not measured";
    };
  }

  private static String tooFew(Statistic quantile, Summary row) {
    return row.latency().maxNs() == null
        ? "latency was not measured"
        : "%s needs %s commits, so that %s samples exceed it"
            .formatted(
                quantile.label(),
                Quantities.number(quantile.minCount()),
                Statistic.MIN_EXCEEDANCES);
  }

  private boolean known(Summary row) {
    return value(row) != null;
  }
}
