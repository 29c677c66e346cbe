package org.ackmark.bench.load;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Observation;

/**
 * Supplies the saved measurements of an interrupted load test, in their original order, so that the
 * resumed test does not have to repeat them. If the resumed test requests a log or rate that does
 * not match the next saved measurement, none of the remaining measurements is reused. Not
 * thread-safe.
 */
final class PastTrials {
  private final LoadPlan plan;
  private final Queue<Observation> left;

  PastTrials(LoadPlan plan, List<Observation> observed) {
    this.plan = plan;
    this.left = new ArrayDeque<>(observed);
  }

  boolean isEmpty() {
    return left.isEmpty();
  }

  /** Returns whether the next observation is of this log, at any rate. Drops all if not. */
  boolean continueWith(LogSpec subject) {
    return !isEmpty() && continueWith(subject, RateTrial.ratePerSecond(next()));
  }

  /** Returns whether the next observation is of this log at this rate. Drops all if not. */
  boolean continueWith(LogSpec subject, long ratePerSecond) {
    if (!isEmpty() && !next().point().equals(LoadMetrics.point(plan, subject, ratePerSecond))) {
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
