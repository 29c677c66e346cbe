package org.ackmark.bench.engine;

import org.ackmark.bench.measure.TrialRules;
import org.ackmark.bench.profile.Point;

/**
 * What a command asks the {@link Runner} for: one point, measured for some time. Immutable.
 *
 * @param jvm the worker that runs it
 */
public record Window(
    PlannedObservation subject,
    long lengthNs,
    TrialRules rules,
    Room room,
    ArmHost jvm,
    Loop loop) {
  /**
   * How many bytes the log gets.
   *
   * @param storedBytes what it holds at once, for which its segments are prepared
   * @param likelyBytes the records for which a third-party log should prepare
   * @param warmUpBytes after so many, in all replicas together, the warm-up ends
   * @param maxBytes after so many the window ends early
   * @param ownSpares whether the log keeps only as many spare segments as its options say. It
   *     otherwise keeps the whole stock, which the next window needs
   */
  public record Room(
      long storedBytes, long likelyBytes, long warmUpBytes, long maxBytes, boolean ownSpares) {}

  Point point() {
    return subject.point();
  }
}
