package org.ackmark.results.compare;

import java.util.Set;
import org.ackmark.results.Point;
import org.ackmark.results.export.PointName;

/**
 * A person's decision that a run is the new level.
 *
 * @param run its index in the series
 * @param benchmarks their {@link PointName}s; empty for all, as version 1.0.0 accepted them
 */
public record Acceptance(int run, Set<String> benchmarks) {
  public Acceptance {
    benchmarks = Set.copyOf(benchmarks);
  }

  public boolean covers(Point point) {
    return benchmarks.isEmpty() || benchmarks.contains(PointName.of(point));
  }
}
