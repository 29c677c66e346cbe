package org.ackmark.results.show.export;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ackmark.results.model.PointName;
import org.ackmark.results.store.json.JsonText;

/**
 * Exports a run in Bencher Metric Format, with the median and confidence interval of each benchmark
 * metric (https://bencher.dev/docs/reference/bencher-measure-format/).
 *
 * <p>Two of Bencher's built-in measures are used. {@code throughput} holds commits or operations
 * per second. {@code latency} holds the median service time in nanoseconds, or the duration of a
 * one-off task. All other metrics keep their Ackmark names, converted to Bencher's naming style.
 *
 * <p>Use this format rather than Bencher's JMH adapter. That adapter ignores benchmark parameters,
 * so it gives every configuration the same name.
 */
final class BmfExporter {
  private BmfExporter() {}

  static List<ExportFile> export(List<ExportedRun> runs) {
    Map<String, Object> points = new LinkedHashMap<>();
    for (PointSeries series : runs.getFirst().points()) {
      points.put(PointName.of(series.point()), measures(series));
    }
    return List.of(new ExportFile("bmf.json", JsonText.pretty(points)));
  }

  private static Map<String, Object> measures(PointSeries series) {
    ExportMetric headline = series.headline();
    Map<String, Object> measures = new LinkedHashMap<>();
    for (ExportMetric metric : series.metrics()) {
      measures.put(name(metric, headline), measure(series.median(metric)));
    }
    return measures;
  }

  private static String name(ExportMetric metric, ExportMetric headline) {
    if (metric.equals(headline)) {
      return headline.rate() ? "throughput" : "latency";
    }
    return headline.rate() && metric.equals(ExportMetric.P50_NS) ? "latency" : metric.dashed();
  }

  private static Map<String, Double> measure(MedianInterval interval) {
    Map<String, Double> measure = new LinkedHashMap<>();
    measure.put("value", interval.median());
    if (interval.hasSpread()) {
      measure.put("lower_value", interval.low());
      measure.put("upper_value", interval.high());
    }
    return measure;
  }
}
