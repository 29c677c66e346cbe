package org.ackmark.results.stats;

import org.apache.commons.statistics.distribution.TDistribution;

/** The two-sided test and interval of Student's t. */
final class Student {
  private Student() {}

  static double pValue(double difference, double error, double degrees) {
    if (error == 0) {
      return difference == 0 ? 1 : 0;
    }
    return 2 * TDistribution.of(degrees).survivalProbability(Math.abs(difference) / error);
  }

  /** Returns how many standard errors an interval reaches to each side. */
  static double critical(double degrees, double confidence) {
    return TDistribution.of(degrees).inverseSurvivalProbability((1 - confidence) / 2);
  }
}
