package org.ackmark.results.judge.compare;

import org.ackmark.results.model.Checks;

/**
 * The statistical thresholds of a regression check.
 *
 * @param confidence confidence level of an interval, such as 0.95
 * @param alpha the highest acceptable probability that any verdict of a comparison is a false
 *     positive
 * @param power the statistical power used to compute the smallest detectable change
 */
public record Rules(double confidence, double alpha, double power) {
  /** 95 % intervals, 5 % false alarms over the family before the margin, 80 % power. */
  public static final Rules STANDARD = new Rules(0.95, 0.05, 0.8);

  public Rules {
    Checks.share("confidence", confidence);
    Checks.share("alpha", alpha);
    Checks.share("power", power);
  }
}
