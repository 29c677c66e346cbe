package org.ackmark.results.export;

import java.util.List;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.summary.Groups;

/** The repeated measurements of one benchmark configuration, grouped for export. */
record PointSeries(Point point, List<Observation> observations) {
  /** Returns one series for each point, in the order of their first observation. */
  static List<PointSeries> of(List<Observation> observations) {
    return Groups.by(observations, Observation::point).entrySet().stream()
        .map(group -> new PointSeries(group.getKey(), group.getValue()))
        .toList();
  }

  List<ExportMetric> metrics() {
    return ExportMetric.common(observations);
  }

  boolean has(ExportMetric metric) {
    return metrics().contains(metric);
  }

  double[] values(ExportMetric metric) {
    return observations.stream().mapToDouble(o -> ExportMetric.of(o).get(metric)).toArray();
  }

  MedianInterval median(ExportMetric metric) {
    return MedianInterval.of(values(metric));
  }
}
