package org.ackmark.results.stats;

import org.ackmark.results.model.Checks;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * Computes the statistical power of a comparison of n paired measurements. Standard deviations,
 * effect sizes and tolerance margins are on a logarithmic scale: a value x means a relative change
 * of exp(x) − 1. The calculation approximates the non-central t distribution with Student's t
 * distribution. This approximation slightly underestimates the power when n is small.
 *
 * <p>Source: J. Cohen, "Statistical Power Analysis for the Behavioral Sciences" (1988), chapter 2.
 * Pure and thread-safe.
 */
public final class Power {
  private static final int MIN_BLOCKS = 2;
  private static final int MAX_BLOCKS = 1_000_000;

  private Power() {}

  /**
   * Returns the smallest effect that is detected with the given power: (t₁₋ₐ + tₚ)·sd/√n.
   *
   * @param sd standard deviation of the paired differences
   * @throws IllegalArgumentException if sd is negative or not finite, n below 2, or confidence or
   *     power not between 0 and 1
   */
  public static double detectable(double sd, int n, double confidence, double power) {
    check(sd, n, confidence);
    Checks.share("power", power);
    double missed = TDistribution.of(n - 1).inverseCumulativeProbability(power);
    return (Student.critical(n - 1.0, confidence) + missed) * sd / Math.sqrt(n);
  }

  /**
   * Returns the probability that the interval of such an effect lies wholly beyond the margin.
   *
   * @param sd standard deviation of the paired differences
   * @param effect the effect, of either sign
   * @param margin the largest irrelevant effect; not negative
   * @throws IllegalArgumentException if sd or margin is negative, one of the numbers not finite, n
   *     below 2, or the confidence not between 0 and 1
   */
  public static double power(double sd, int n, double confidence, double effect, double margin) {
    check(sd, n, confidence);
    Checks.finite("effect", effect);
    Checks.quantity("margin", margin);
    double beyond = Math.abs(effect) - margin;
    if (sd == 0) {
      return beyond > 0 ? 1 : 0;
    }
    double t = beyond / sd * Math.sqrt(n) - Student.critical(n - 1.0, confidence);
    return TDistribution.of(n - 1).cumulativeProbability(t);
  }

  /**
   * Returns the smallest number of blocks, at least 2, that detects the effect with the given
   * power; {@code max} + 1 if even {@code max} blocks are too few.
   *
   * @throws IllegalArgumentException as {@link #power}, or if power is not between 0 and 1 or max
   *     not from 2 to a million
   */
  public static int blocksFor(
      double sd, double effect, double margin, double confidence, double power, int max) {
    Checks.share("power", power);
    Checks.between("max", max, MIN_BLOCKS, MAX_BLOCKS);
    return Bisection.first(
        MIN_BLOCKS, max + 1, n -> power(sd, n, confidence, effect, margin) >= power);
  }

  private static void check(double sd, int n, double confidence) {
    Checks.quantity("sd", sd);
    Checks.atLeast(MIN_BLOCKS, "n", n);
    Checks.share("confidence", confidence);
  }
}
