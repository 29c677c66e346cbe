package org.ackmark.results.table;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.Cost;
import org.ackmark.results.Guarantee;
import org.ackmark.results.Latency;
import org.ackmark.results.Quantities;
import org.ackmark.results.latency.Quantile;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.summary.Throughput;
import org.ackmark.results.text.Columns;

/**
 * Defines one metric column of the main benchmark results table. The terminal table, the HTML
 * report and their legends are all generated from these definitions, so a new column needs to be
 * added only here.
 *
 * @param above first line of its heading on a terminal, often empty
 * @param always whether it is shown even if no row has a value, with a footnote that says why
 * @param meaning its explanation in the legend
 * @param value returns a row's value; null if it is unknown
 * @param words formats a value
 * @param whyNot returns why a row has no value
 */
public record MetricColumn(
    String above,
    String head,
    boolean always,
    String meaning,
    Function<Summary, Number> value,
    Function<Number, String> words,
    Function<Summary, String> whyNot) {

  private static final List<MetricColumn> ALL =
      List.of(
          new MetricColumn(
              "",
              Throughput.COMMITS,
              false,
              "Acknowledged commits per second, of all writers together.",
              row -> row.cost().commitsPerSecond(),
              Quantities::rate,
              _ -> "this workload is not measured in commits"),
          ofReads(Throughput.GETS, "Reads per second, of all readers together."),
          ofReads(Throughput.SCANS, "Scans of 100 entries per second, of all readers together."),
          ofTime(
              Quantile.P50,
              "Median commit latency, from submission to acknowledgement.",
              Latency::p50Ns),
          ofTime(
              Quantile.P99,
              "The time within which 99 in 100 commits are acknowledged.",
              Latency::p99Ns),
          ofTime(
              Quantile.P999,
              "The time within which 999 in 1000 commits are acknowledged.",
              Latency::p999Ns),
          new MetricColumn(
              "syncs/",
              "commit",
              true,
              "Syncs per commit, of all replicas together. A value of 0.02 means that fifty commits"
                  + " share one sync.",
              row -> row.cost().syncsPerCommit(),
              Quantities::ratio,
              _ -> "syncs were not counted"),
          new MetricColumn(
              "effi-",
              "ciency",
              false,
              "Commits/s relative to an ideal log, which stores all writers' records with one write"
                  + " and one sync. A value above 1 means that syncs overlapped, or that the disk"
                  + " became faster after it was probed.",
              row -> row.cost().efficiency(),
              Quantities::ratio,
              row ->
                  row.point().guarantee().compareTo(Guarantee.PROCESS_CRASH) > 0
                      ? "raw write-and-sync latency was not measured for this variant"
                      : "acknowledged without a sync: disk speed does not limit the rate"));

  private static final List<MetricColumn> OF_REPLICAS =
      List.of(
          ofMetric(
              "predicted",
              "p50",
              "predictedP50Ns",
              "The round trip plus the sync time of the W-th fastest node, each measured without a"
                  + " log. Latency above it is queueing delay.",
              Quantities::time),
          ofMetric(
              "requests/",
              "op",
              "requestsPerOperation",
              "How many replicas were contacted per read or write.",
              Quantities::ratio),
          ofMetric(
              "wire/",
              "commit",
              Cost.WIRE_BYTES_PER_COMMIT,
              "Bytes sent between all replicas per commit, without TCP and IP headers.",
              bytes -> Quantities.size(Math.round(bytes.doubleValue()))));

  /** The bytes that reached the device. A terminal shows them only where they explain a row. */
  public static final MetricColumn DEVICE_BYTES =
      new MetricColumn(
          "device/",
          "commit",
          false,
          "Bytes that the kernel wrote to the device, per commit. A lone small commit costs one or"
              + " two pages of 4 KiB. The journal and the writes of other processes count too.",
          row -> row.cost().deviceBytesPerCommit(),
          bytes -> Quantities.size(Math.round(bytes.doubleValue())),
          _ -> "bytes written to the device were not recorded");

  private static final MetricColumn CPU_TIME =
      new MetricColumn(
          "CPU/",
          "commit",
          false,
          "CPU time of the measured process, user and system, per commit.",
          row -> row.cost().cpuNsPerCommit(),
          Quantities::time,
          _ -> "CPU time was not recorded");

  /** Runs store 0 for some values that do not apply. */
  private static MetricColumn ofMetric(
      String above, String head, String metric, String meaning, Function<Number, String> words) {
    return new MetricColumn(
        above,
        head,
        false,
        meaning,
        row -> row.metrics().getOrDefault(metric, 0.0) == 0 ? null : row.metrics().get(metric),
        words,
        _ -> "this row waits for no network, or that was not measured");
  }

  private static MetricColumn ofReads(String unit, String meaning) {
    return new MetricColumn(
        "",
        unit,
        false,
        meaning,
        row -> Throughput.unit(row).equals(unit) ? Throughput.of(row) : null,
        Quantities::rate,
        _ -> "this workload is not measured in reads");
  }

  private static MetricColumn ofTime(
      Quantile quantile, String meaning, Function<Latency, Long> percentile) {
    return new MetricColumn(
        "",
        quantile.label(),
        true,
        meaning,
        row -> percentile.apply(row.latency()),
        Quantities::time,
        row ->
            row.latency().maxNs() == null
                ? "latency was not measured"
                : "%s needs %s commits, so that %s samples exceed it"
                    .formatted(
                        quantile.label(),
                        Quantities.number(quantile.minCount()),
                        Quantile.MIN_EXCEEDANCES));
  }

  /** Returns the columns of a table with those rows, in their order. */
  public static List<MetricColumn> of(List<Summary> rows) {
    return ALL.stream()
        .filter(column -> column.always || rows.stream().anyMatch(column::known))
        .toList();
  }

  /** Returns the columns of a report, which also has room for the kernel's counters. */
  public static List<MetricColumn> ofPage(List<Summary> rows) {
    Stream<MetricColumn> counted =
        Stream.concat(Stream.of(DEVICE_BYTES, CPU_TIME), OF_REPLICAS.stream())
            .filter(column -> rows.stream().anyMatch(column::known));
    return Stream.concat(of(rows).stream(), counted).toList();
  }

  public String name() {
    return Columns.name(above, head);
  }

  private boolean known(Summary row) {
    return value.apply(row) != null;
  }
}
