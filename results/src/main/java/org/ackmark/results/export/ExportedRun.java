package org.ackmark.results.export;

import java.util.List;
import org.ackmark.results.Observation;
import org.ackmark.results.Run;
import org.ackmark.results.environment.Environment;

/**
 * A benchmark run with the measurements that were selected for export. Immutable.
 *
 * @param arm the build whose measurements are exported; absent if the run measured only one build
 * @param observations the {@linkplain Selection selected} measurements; not empty
 */
public record ExportedRun(
    Run run, Environment environment, String arm, List<Observation> observations) {
  public ExportedRun {
    observations = List.copyOf(observations);
    if (observations.isEmpty()) {
      throw new IllegalArgumentException("observations=[], must not be empty");
    }
  }

  /** Returns the points, each with its observations, in the order of their first observation. */
  List<PointSeries> points() {
    return PointSeries.of(observations);
  }

  /** Returns the commit as {@code git describe} marks it; {@code unknown} outside a checkout. */
  String commit() {
    if (run.git() == null) {
      return "unknown";
    }
    return run.git().commit() + (run.git().dirty() ? "-dirty" : "");
  }
}
