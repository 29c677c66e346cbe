package org.ackmark.results.history;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import org.ackmark.results.Metric;
import org.ackmark.results.ResultsException;

/**
 * The performance history of a directory of benchmark runs, as time series. Immutable.
 *
 * @param series one time series per machine, measurement method, profile and benchmark, in order of
 *     first appearance
 * @param leftOut the runs and benchmarks that were excluded
 */
public record History(List<Series> series, List<LeftOut> leftOut) {
  public History {
    series = List.copyOf(series);
    leftOut = List.copyOf(leftOut);
  }

  /**
   * Reads a directory of runs. Unusable data is left out with a reason: a run that was interrupted
   * or cannot be read, the arms of a comparison, a point without the metric.
   *
   * @param metric the metric; null for the one that the profile declares for each variant
   * @throws ResultsException if there is no such directory, or no run in it
   */
  public static History read(Path folder, Metric metric) {
    return HistoryReader.read(folder, metric);
  }

  /** Returns a copy with the change points above a relative size: 0.05 is 5 %, 0 is any. */
  public History searched(double minMagnitude) {
    return with(series.stream().map(one -> one.searched(minMagnitude)).toList());
  }

  public History annotated(List<Annotation> annotations) {
    return with(series.stream().map(one -> one.annotated(annotations)).toList());
  }

  public History only(Collection<String> variants) {
    return with(series.stream().filter(one -> variants.contains(one.point().variant())).toList());
  }

  public List<String> variants() {
    return series.stream().map(one -> one.point().variant()).distinct().toList();
  }

  private History with(List<Series> series) {
    return new History(series, leftOut);
  }
}
