package org.ackmark.results.compare;

import java.util.Locale;
import org.ackmark.results.Checks;

/**
 * The tolerance of a regression check: the largest change in a metric that counts as irrelevant. It
 * is fixed before the comparison.
 *
 * @param percent the tolerated increase. The inverse decrease is tolerated too, so 10 covers
 *     changes from -9.1 % to +10 %
 * @param source where it comes from, in a few words
 * @param blind whether calibration found so much noise that a 20 % change could go undetected; such
 *     a margin never yields the verdict "same"
 */
public record Margin(double percent, String source, boolean blind) {
  /** The margin used if there is no calibration and the user sets none. */
  public static final Margin DEFAULT = new Margin(10, "default");

  private static final String ROUNDED = "widened for rounding";

  public Margin {
    if (!(percent > 0 && percent < 1000)) {
      throw new IllegalArgumentException("percent=" + percent + ", must be above 0 and below 1000");
    }
    Checks.text("source", source);
  }

  public Margin(double percent, String source) {
    this(percent, source, false);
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
    return errorPercent < percent / 4 ? this : new Margin(Math.min(999, both), ROUNDED, true);
  }

  String whyBlind() {
    return source.equals(ROUNDED)
        ? "the CSV's six decimals are too few for a verdict: run JMH with -tu ns or -rf json, and"
            + " give a baseline a new --name"
        : "a margin of %s is too wide to detect a 20 %% slowdown: calibrate again, with more blocks or a quieter machine, or set --margin"
            .formatted(range(percent));
  }
}
