package org.ackmark.results.show.export;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.model.PointName;
import org.ackmark.results.store.json.JsonText;

/**
 * Exports a run for github-action-benchmark, with throughput in a {@code customBiggerIsBetter} file
 * and latency in a {@code customSmallerIsBetter} file.
 *
 * <p>The action can also read JMH results, but it then assumes that lower scores are better, so a
 * drop in throughput would never raise an alert (see {@code biggerIsBetter} in its write.ts,
 * version 1.22).
 *
 * <p>The action compares each value with a single earlier value. It displays the {@code range} and
 * {@code extra} fields, but does not use them in the comparison.
 */
final class GhaExporter {
  private static final MathContext SIX_DIGITS = new MathContext(6);

  private GhaExporter() {}

  /** One value as the action reads it. The range is null for a single observation. */
  private record Entry(String name, String unit, double value, String range, String extra) {}

  static List<ExportFile> export(List<ExportedRun> runs) {
    ExportedRun run = runs.getFirst();
    List<Entry> bigger = new ArrayList<>();
    List<Entry> smaller = new ArrayList<>();
    for (PointSeries series : run.points()) {
      ExportMetric headline = series.headline();
      (headline.rate() ? bigger : smaller).add(entry(run, series, headline));
      for (ExportMetric time : List.of(ExportMetric.P50_NS, ExportMetric.P99_NS)) {
        if (series.metrics().contains(time)) {
          smaller.add(entry(run, series, time));
        }
      }
    }
    return List.of(
        document("customBiggerIsBetter.json", bigger, "rate"),
        document("customSmallerIsBetter.json", smaller, "time"));
  }

  /** Returns a document, which has no content without entries: the action rejects an empty list. */
  private static ExportFile document(String name, List<Entry> entries, String kind) {
    return entries.isEmpty()
        ? new ExportFile(name, "", "the run has no " + kind + " metric")
        : new ExportFile(name, JsonText.pretty(entries));
  }

  private static Entry entry(ExportedRun run, PointSeries series, ExportMetric metric) {
    MedianInterval interval = series.median(metric);
    return new Entry(
        PointName.of(series.point()) + "/" + metric.field(),
        metric.time() ? "ns" : metric.counted() + "/" + metric.per(),
        interval.median(),
        interval.hasSpread() ? readable(interval.low()) + " to " + readable(interval.high()) : null,
        extra(run, series));
  }

  private static String readable(double value) {
    return new BigDecimal(value).round(SIX_DIGITS).stripTrailingZeros().toPlainString();
  }

  private static String extra(ExportedRun run, PointSeries series) {
    List<String> lines = new ArrayList<>();
    lines.add(series.point().guarantee().sentence());
    int blocks = series.observations().size();
    lines.add(blocks == 1 ? "1 observation" : "median of " + blocks + " observations");
    lines.add("run " + run.run().id() + ", commit " + run.commit());
    lines.add("machine " + run.environment().fingerprint());
    if (run.arm() != null) {
      lines.add("arm " + run.arm());
    }
    return String.join("\n", lines);
  }
}
