package org.ackmark.results.judge.compare;

import java.util.List;

/**
 * The outcome of a performance comparison, which determines the exit code and the status in CI
 * reports. The constants are ordered from worst to best.
 */
public enum Outcome {
  /** A log of the candidate does not keep its guarantee. */
  BROKEN,
  /** A benchmark failed, missed its rate, or has no result in the candidate. */
  FAILED,
  REGRESSED,
  /** The measurements support no verdict. */
  INCONCLUSIVE,
  IMPROVED,
  /** Shown not to have changed by more than the margin. */
  SAME;

  /** Returns the outcome of a verdict; inconclusive for null. */
  public static Outcome of(ChangeKind verdict) {
    return verdict == null ? INCONCLUSIVE : valueOf(verdict.name());
  }

  /** Returns whether it is worse than inconclusive. */
  public boolean fails() {
    return compareTo(INCONCLUSIVE) < 0;
  }

  /** Returns the worst outcome; inconclusive if there are no comparisons. */
  public static Outcome worst(List<Comparison> comparisons) {
    return comparisons.stream()
        .map(Comparison::outcome)
        .min(Outcome::compareTo)
        .orElse(INCONCLUSIVE);
  }
}
