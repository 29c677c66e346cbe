package org.ackmark.results.stats;

import java.util.List;
import org.ackmark.results.model.Quartiles;

/**
 * Decides whether rows differ, for all commands. Of several ratios between equal rows, noise leads
 * to any claim in at most about one run of twenty (Bonferroni's correction). Immutable.
 *
 * <p>A few blocks say too little about the noise for so strict a test. A ratio's standard error is
 * therefore taken to be at least the median of the family, whose degrees of freedom it borrows.
 *
 * @param comparisons the number of ratios that might have been members, had the noise been another
 */
public record RatioFamily(List<PairedRatio> ratios, int comparisons) {
  /** Rows that differ by no more than this factor are about as fast. */
  public static final double TOLERANCE = 1.1;

  /** Rows differ in their noise, so no more than so many ratios count as one sample of it. */
  private static final int MAX_POOLED = 4;

  /** A ratio whose error is so many times the median has noise of its own, and borrows nothing. */
  private static final double UNLIKE = 2.2;

  /** Creates a family whose members were chosen before they were measured. */
  public RatioFamily(List<PairedRatio> ratios) {
    this(ratios, ratios.size());
  }

  /** Returns the family of ratios to the best of so many rows, which might have been any pair. */
  public static RatioFamily toBestOf(int rows, List<PairedRatio> ratios) {
    return new RatioFamily(ratios, rows * (rows - 1) / 2);
  }

  /** Returns whether a member differs from 1. One block never shows that. */
  public boolean differs(PairedRatio ratio) {
    if (!ratio.toldApart() || ratio.low() == null) {
      return ratio.toldApart() && ratio.blocks() > 1;
    }
    List<PairedRatio> known = ratios.stream().filter(it -> it.low() != null).toList();
    double typical = Quartiles.medianOf(known, RatioFamily::error);
    int pooled = error(ratio) > UNLIKE * typical ? 1 : Math.min(MAX_POOLED, known.size());
    double error = Math.max(error(ratio), typical);
    int degrees = TrimmedMean.degrees(ratio.blocks()) * pooled;
    return Student.pValue(Math.log(ratio.estimate()), error, degrees) * comparisons
        <= 1 - TrimmedMean.CONFIDENCE;
  }

  /** Returns whether a member differs from 1, and is higher by more than the tolerance. */
  public boolean isClearlyAbove(PairedRatio ratio) {
    return ratio.estimate() > TOLERANCE && differs(ratio);
  }

  /** Returns whether the whole interval of a ratio is within the tolerance of 1. */
  public static boolean isSame(PairedRatio ratio) {
    return !mayBeBelow(ratio) && ratio.high() <= TOLERANCE;
  }

  /** Returns whether a ratio may be below 1 by more than the tolerance. */
  public static boolean mayBeBelow(PairedRatio ratio) {
    return ratio.low() == null || ratio.low() < 1 / TOLERANCE;
  }

  private static double error(PairedRatio ratio) {
    return Math.log(ratio.high() / ratio.estimate())
        / Student.critical(TrimmedMean.degrees(ratio.blocks()), TrimmedMean.CONFIDENCE);
  }
}
