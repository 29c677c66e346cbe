package org.ackmark.results.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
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

  /** These columns are kept on a narrow terminal; the others are dropped from the right. */
  private static final Set<String> NEEDED =
      Set.of(Throughput.COMMITS, Throughput.GETS, Throughput.SCANS, Quantile.P99.label());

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
              "Syncs per commit. A value of 0.02 means that fifty commits share one sync.",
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
        Stream.of(DEVICE_BYTES, CPU_TIME).filter(column -> rows.stream().anyMatch(column::known));
    return Stream.concat(of(rows).stream(), counted).toList();
  }

  /** Returns the names of the columns that a narrow terminal may drop, least important first. */
  static List<String> leastNeeded() {
    List<String> names = new ArrayList<>(ALL.reversed().stream().map(MetricColumn::name).toList());
    names.removeAll(NEEDED);
    return names;
  }

  public String name() {
    return Columns.name(above, head);
  }

  private boolean known(Summary row) {
    return value.apply(row) != null;
  }
}
