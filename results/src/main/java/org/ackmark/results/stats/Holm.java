package org.ackmark.results.stats;

import java.util.Comparator;
import java.util.stream.IntStream;
import org.ackmark.results.model.Checks;

/**
 * Holm's correction for multiple testing. It adjusts p values so that the probability of at least
 * one false positive stays within the significance level, even if the tests are not independent.
 *
 * <p>Source: S. Holm, "A Simple Sequentially Rejective Multiple Test Procedure", Scandinavian
 * Journal of Statistics 6 (1979). Pure and thread-safe.
 */
public final class Holm {
  private static final double ROUNDING = 1e-12;

  private Holm() {}

  /**
   * Returns the adjusted p values, in the order given: compare them with the level of the whole
   * family.
   *
   * @throws IllegalArgumentException if there are none or one is not from 0 to 1
   */
  public static double[] adjusted(double[] pValues) {
    Checks.values("pValues", pValues, 1);
    for (int i = 0; i < pValues.length; i++) {
      Checks.between("pValues[" + i + "]", pValues[i], 0, 1);
    }
    int[] ascending = ascending(pValues);
    double[] adjusted = new double[pValues.length];
    double greatest = 0;
    for (int i = 0; i < ascending.length; i++) {
      int index = ascending[i];
      greatest = Math.max(greatest, Math.min(1, (ascending.length - i) * pValues[index]));
      adjusted[index] = greatest;
    }
    return adjusted;
  }

  /**
   * Returns the largest number of tests that can all be significant at level alpha, given the
   * smallest p value that a test can reach; 0 if not even one test can.
   *
   * @throws IllegalArgumentException if one of them is not above 0, or alpha not below 1
   */
  public static int largestFamily(double smallestPValue, double alpha) {
    Checks.between("smallestPValue", smallestPValue, 0, 1);
    Checks.share("alpha", alpha);
    if (smallestPValue == 0) {
      throw new IllegalArgumentException("smallestPValue=0.0, must be above 0");
    }
    return (int) (alpha / smallestPValue * (1 + ROUNDING));
  }

  private static int[] ascending(double[] values) {
    return IntStream.range(0, values.length)
        .boxed()
        .sorted(Comparator.comparingDouble(i -> values[i]))
        .mapToInt(Integer::intValue)
        .toArray();
  }
}
