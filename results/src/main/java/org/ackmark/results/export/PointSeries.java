package org.ackmark.results.export;

import java.util.List;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.summary.Groups;

/** The observations of one point. */
record PointSeries(Point point, List<Observation> observations) {
  /** Returns one series for each point, in the order of their first observation. */
  static List<PointSeries> of(List<Observation> observations) {
    return Groups.by(observations, Observation::point).entrySet().stream()
        .map(group -> new PointSeries(group.getKey(), group.getValue()))
        .toList();
  }

  List<Figure> figures() {
    return Figure.common(observations);
  }

  boolean has(Figure figure) {
    return figures().contains(figure);
  }

  double[] values(Figure figure) {
    return observations.stream().mapToDouble(o -> Figure.of(o).get(figure)).toArray();
  }

  MedianInterval median(Figure figure) {
    return MedianInterval.of(values(figure));
  }
}
