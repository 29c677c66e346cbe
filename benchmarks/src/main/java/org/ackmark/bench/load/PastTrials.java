package org.ackmark.bench.load;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.ackmark.bench.profile.Point;
import org.ackmark.results.judge.load.RateTrial;
import org.ackmark.results.model.BackgroundPlace;
import org.ackmark.results.model.Observation;

/**
 * Lets a resumed load test reuse the measurements that were saved before it was interrupted. The
 * measurements are returned in their original order. Reuse ends permanently as soon as the next
 * saved measurement does not match the requested log and rate. Not thread-safe.
 */
final class PastTrials {

  private final Queue<Observation> left;

  PastTrials(List<Observation> observed) {

    this.left = new ArrayDeque<>(observed);
  }

  boolean isEmpty() {
    return left.isEmpty();
  }

  /**
   * Returns the first remaining observation of this row, at any rate and in any place. One without
   * a rate says why the log was not measured, and is removed.
   */
  Optional<Observation> firstOf(Point row) {
    Optional<Observation> first =
        left.stream().filter(it -> it.point().equals(like(it, row).stored())).findFirst();
    first.filter(it -> RateTrial.ratePerSecond(it) == 0).ifPresent(left::remove);
    return first;
  }

  /** Returns whether the next observation is of this point. Drops all if not. */
  boolean continueWith(Point point) {
    if (!isEmpty() && !left.element().point().equals(point.stored())) {
      left.clear();
    }
    return !isEmpty();
  }

  private static Point like(Observation past, Point row) {
    boolean placed = row.scenario().background() != null;
    return row.at(RateTrial.ratePerSecond(past))
        .in(placed ? BackgroundPlace.of(past.point()) : BackgroundPlace.ALONE);
  }

  /** Returns the next observation, and removes it. There must be one. */
  Observation take() {
    return left.remove();
  }
}
