package org.ackmark.results.show.export;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;

/** The repeated measurements of one benchmark configuration, grouped for export. */
record PointSeries(Point point, List<Observation> observations) {

  /** Returns the metrics that every observation has; the others would be a biased sample. */
  List<ExportMetric> metrics() {
    List<ExportMetric> common = new ArrayList<>(ExportMetric.of(observations.getFirst()).keySet());
    observations.forEach(observation -> common.retainAll(ExportMetric.of(observation).keySet()));
    return common;
  }

  ExportMetric headline() {
    return Headline.of(observations.getFirst()).orElseThrow().metric();
  }

  double[] values(ExportMetric metric) {
    return observations.stream().mapToDouble(o -> ExportMetric.of(o).get(metric)).toArray();
  }

  MedianInterval median(ExportMetric metric) {
    return MedianInterval.of(values(metric));
  }
}
