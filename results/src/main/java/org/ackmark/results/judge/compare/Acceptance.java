package org.ackmark.results.judge.compare;

import java.util.List;
import java.util.Set;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.PointName;

/**
 * A person's decision that a run is the new reference.
 *
 * @param run its index in the series
 * @param benchmarks their {@link PointName}s; empty for all
 */
public record Acceptance(int run, Set<String> benchmarks) {
  public Acceptance {
    benchmarks = Set.copyOf(benchmarks);
  }

  public boolean covers(Point point) {
    return benchmarks.isEmpty()
        || benchmarks.contains(PointName.of(point))
        || (point.jmhMode().isPresent()
            && benchmarks.contains(PointName.of(point.withJmhPackage())));
  }

  /** Returns the index of the run with which all benchmarks were last accepted, or 0. */
  public static int firstRun(List<Acceptance> all) {
    return all.stream()
        .filter(it -> it.benchmarks.isEmpty())
        .mapToInt(Acceptance::run)
        .max()
        .orElse(0);
  }

  /** Returns the index of the run with which a benchmark was last accepted, or 0. */
  public static int firstRun(List<Acceptance> all, Point point) {
    return all.stream().filter(it -> it.covers(point)).mapToInt(Acceptance::run).max().orElse(0);
  }
}
