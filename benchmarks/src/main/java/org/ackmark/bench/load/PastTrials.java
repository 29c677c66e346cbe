package org.ackmark.bench.load;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Observation;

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

  /**
   * Returns the first remaining observation of this log, at any rate. One without a rate says why
   * the log was not measured, and is removed.
   */
  Optional<Observation> firstOf(LogSpec subject) {
    Optional<Observation> first =
        left.stream()
            .filter(it ->
                isOf(
                    it,
                    subject,
                    RateTrial.ratePerSecond(it),
                    plan.compares() ? BackgroundPlace.of(it.point()) : BackgroundPlace.ALONE))
            .findFirst();
    first.filter(it -> RateTrial.ratePerSecond(it) == 0).ifPresent(left::remove);
    return first;
  }

  /** Returns whether the next observation is of this log at this rate. Drops all if not. */
  boolean continueWith(LogSpec subject, long ratePerSecond, BackgroundPlace place) {
    if (!isEmpty() && !isOf(left.element(), subject, ratePerSecond, place)) {
      left.clear();
    }
    return !isEmpty();
  }

  private boolean isOf(
      Observation past, LogSpec subject, long ratePerSecond, BackgroundPlace place) {
    LoadPlan placed = plan.withScenario(plan.scenario().in(place));
    return past.point().equals(LoadMetrics.point(placed, subject, ratePerSecond));
  }

  /** Returns the next observation, and removes it. There must be one. */
  Observation take() {
    return left.remove();
  }
}
