package org.ackmark.bench.load;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.BackgroundPlace;
import org.ackmark.results.Observation;

/**
 * Lets a resumed load test reuse the measurements that were saved before it was interrupted. The
 * measurements are returned in their original order. Reuse ends permanently as soon as the next
 * saved measurement does not match the requested log and rate. Not thread-safe.
 */
final class PastTrials {
  private LoadPlan plan;
  private final Queue<Observation> left;

  PastTrials(LoadPlan plan, List<Observation> observed) {
    this.plan = plan;
    this.left = new ArrayDeque<>(observed);
  }

  /** Continues with a plan that differs only in its record size. */
  void use(LoadPlan resized) {
    plan = resized;
  }

  boolean isEmpty() {
    return left.isEmpty();
  }

  /** Returns whether the next observation is of this log, at any rate. Drops all if not. */
  boolean continueWith(LogSpec subject) {
    return !isEmpty()
        && continueWith(
            subject,
            RateTrial.ratePerSecond(next()),
            plan.compares() ? BackgroundPlace.of(next().point()) : BackgroundPlace.ALONE);
  }

  /** Returns whether the next observation is of this log at this rate. Drops all if not. */
  boolean continueWith(LogSpec subject, long ratePerSecond, BackgroundPlace place) {
    if (!isEmpty()
        && !next()
            .point()
            .equals(
                LoadMetrics.point(
                    plan.withScenario(plan.scenario().in(place)), subject, ratePerSecond))) {
      left.clear();
    }
    return !isEmpty();
  }

  /** Returns the next observation, and keeps it. There must be one. */
  Observation next() {
    return left.element();
  }

  /** Returns the next observation, and removes it. There must be one. */
  Observation take() {
    return left.remove();
  }
}
