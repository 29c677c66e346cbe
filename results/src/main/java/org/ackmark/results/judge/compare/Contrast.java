package org.ackmark.results.judge.compare;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Run;
import org.ackmark.results.store.jmh.JmhRun;

/**
 * The benchmark configurations on which a candidate build is compared with a base build. A
 * configuration is left out if neither build can run it on this machine.
 *
 * @param run the run whose profile declares the primary metrics
 */
record Contrast(Run run, Coverage one, Coverage other) {
  private static final List<Metric> OF_LOGS = Metric.ofLogs();

  interface Estimator {
    LogEffect effect(Point point, Metric metric);
  }

  /** Returns the points of both sides, except those that neither can run. */
  Set<Point> points() {
    Set<Point> points = new LinkedHashSet<>(one.points());
    points.addAll(other.points());
    points.removeIf(this::unsupported);
    return points;
  }

  private boolean unsupported(Point point) {
    return one.unsupported(point) && other.unsupported(point);
  }

  List<String> notes() {
    return one.points().stream()
        .filter(this::unsupported)
        .map(point -> point.title() + " can't run on this machine")
        .toList();
  }

  /** Estimates the primary metrics, or else the secondary metrics that both sides have. */
  List<LogEffect> effects(boolean primaries, Estimator estimator) {
    List<LogEffect> effects = new ArrayList<>();
    List<Metric> shown = JmhRun.isProfile(run.profile()) ? List.of() : OF_LOGS;
    for (Point point : points()) {
      Metric primary = run.primaryMetric(point);
      if (primaries) {
        effects.add(estimator.effect(point, primary));
        continue;
      }
      List<Metric> others =
          point.benchmark().equals(Point.LOAD) ? Metric.all(Metric.Use.GATED) : shown;
      others.stream()
          .filter(metric -> metric != primary)
          .map(metric -> estimator.effect(point, metric))
          .filter(effect -> effect.samples() > 0)
          .forEach(effects::add);
    }
    return effects;
  }
}
