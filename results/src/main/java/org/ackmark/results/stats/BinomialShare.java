package org.ackmark.results.stats;

import org.apache.commons.statistics.distribution.BetaDistribution;

/**
 * A proportion estimated from independent trials. Immutable.
 *
 * @param hits the number of trials in which the event occurred
 * @param trials the number of all trials
 */
public record BinomialShare(int hits, int trials) {

  /**
   * Checks the numbers.
   *
   * @throws IllegalArgumentException unless 0 ≤ hits ≤ trials and there was a trial
   */
  public BinomialShare {
    if (trials < 1 || hits < 0 || hits > trials) {
      throw new IllegalArgumentException("hits=" + hits + " trials=" + trials);
    }
  }

  public double seen() {
    return (double) hits / trials;
  }

  /**
   * Returns the exact confidence interval (Clopper and Pearson, Biometrika 26(4), 1934). It is
   * conservative, and valid also if no trial or every trial was a hit.
   *
   * @param confidence such as 0.95
   */
  public Interval interval(double confidence) {
    if (!(confidence > 0 && confidence < 1)) {
      throw new IllegalArgumentException("confidence=" + confidence);
    }
    double outside = (1 - confidence) / 2;
    int misses = trials - hits;
    double low =
        hits == 0
            ? 0
            : BetaDistribution.of(hits, misses + 1.0).inverseCumulativeProbability(outside);
    double high =
        misses == 0
            ? 1
            : BetaDistribution.of(hits + 1.0, misses).inverseSurvivalProbability(outside);
    return new Interval(low, high);
  }

  /**
   * Returns whether chance can explain the difference from another proportion, that is, whether the
   * interval of the difference contains 0 (Newcombe, Statistics in Medicine 17(8), 1998, method 10,
   * here with exact intervals).
   *
   * @param other a proportion from other trials
   * @param confidence such as 0.95
   */
  public boolean agreesWith(BinomialShare other, double confidence) {
    if (seen() > other.seen()) {
      return other.agreesWith(this, confidence);
    }
    double above = interval(confidence).high() - seen();
    double below = other.seen() - other.interval(confidence).low();
    return other.seen() - seen() <= Math.hypot(above, below);
  }
}
