package org.ackmark.results.judge.compare;

import java.util.Locale;
import org.ackmark.results.model.Checks;

/**
 * The tolerance of a regression check: the largest change in a metric that counts as irrelevant. It
 * is fixed before the comparison.
 *
 * @param percent the tolerated increase. The inverse decrease is tolerated too, so 10 covers
 *     changes from -9.1 % to +10 %
 * @param source where it comes from, in a few words
 */
public record Margin(double percent, String source) {
  /** The margin used if the user sets none. */
  public static final Margin DEFAULT = new Margin(10, "default");

  static final String WHY_BLIND =
      "the CSV's six decimals are too few for a verdict: run JMH with -tu ns or -rf json, and give"
          + " a baseline a new --name";

  private static final String ROUNDED = "widened for rounding";

  public Margin {
    if (!(percent > 0 && percent < 1000)) {
      throw new IllegalArgumentException("percent=" + percent + ", must be above 0 and below 1000");
    }
    Checks.text("source", source);
  }

  /** Returns the margin as a difference of natural logarithms. */
  public double log() {
    return Math.log1p(percent / 100);
  }

  /** Returns both bounds of a margin of that size, such as {@code -9.1 to +10.0 %}. */
  public static String range(double percent) {
    return String.format(
        Locale.ROOT, "%+.1f to %+.1f %%", -100 * percent / (100 + percent), percent);
  }

  /** Returns the user's own margin. */
  public static Margin given(double percent) {
    return new Margin(percent, "--margin");
  }

  /**
   * Returns a margin that also covers rounded scores, and passes none, if their error nears this
   * one.
   */
  Margin forRounding(double errorPercent) {
    double both = percent + errorPercent + percent * errorPercent / 100;
    return errorPercent < percent / 4 ? this : new Margin(Math.min(999, both), ROUNDED);
  }

  /** Returns whether rounding has widened it. Such a margin never yields the verdict "same". */
  boolean blind() {
    return source.equals(ROUNDED);
  }
}
