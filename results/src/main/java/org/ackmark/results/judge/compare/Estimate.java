package org.ackmark.results.judge.compare;

import org.ackmark.results.stats.Interval;
import org.ackmark.results.stats.RankSum;
import org.ackmark.results.stats.SequentialMean;
import org.ackmark.results.stats.SessionSpread;
import org.ackmark.results.stats.SignFlip;
import org.ackmark.results.stats.SignedRank;
import org.ackmark.results.stats.Standing;

/**
 * What a statistical method makes of samples. All values are natural logarithms.
 *
 * @param center the typical change, ln(candidate ÷ base)
 * @param deviation the standard deviation of one sample
 */
record Estimate(double center, Interval interval, double p, double deviation) {
  private static final double CONFIDENCE = Rules.STANDARD.confidence();

  /**
   * Takes a fixed number of paired ratios. Their center is the Hodges–Lehmann estimate, with the
   * interval of Wilcoxon's signed ranks and the p value of the sign-flip permutation test.
   */
  static Estimate ofPairs(double[] ratios, long seed) {
    return new Estimate(
        SignedRank.center(ratios),
        SignedRank.centerInterval(ratios, CONFIDENCE),
        SignFlip.pValue(ratios, seed),
        Spread.standardDeviation(ratios));
  }

  /**
   * Takes the paired ratios of a run that stops when it is decided, which would break the error
   * rates of {@link #ofPairs}. The repeated looks, and the narrower last one, each pass a loss
   * beyond the margin with a probability of at most 2.5 %.
   */
  static Estimate ofLooks(double[] ratios, boolean last) {
    SequentialMean mean =
        new SequentialMean(ratios.length, Spread.mean(ratios), Spread.standardDeviation(ratios));
    Interval interval = last ? mean.lastInterval(CONFIDENCE) : mean.interval(CONFIDENCE);
    return new Estimate(mean.mean(), interval, mean.pValue(), mean.deviation());
  }

  /** Takes one value for each run, for Student's t test. */
  static Estimate ofRuns(double[] base, double[] candidate) {
    Interval interval = SessionSpread.effect(base, candidate, CONFIDENCE);
    return new Estimate(
        (interval.low() + interval.high()) / 2,
        interval,
        SessionSpread.pValue(base, candidate),
        Spread.standardDeviation(base));
  }

  /**
   * Takes the blocks of separate runs, for a rank-sum test. That supports no verdict, because
   * results vary far more between runs than within a run.
   */
  static Estimate ofBlocks(double[] base, double[] candidate) {
    return new Estimate(
        RankSum.shift(base, candidate),
        RankSum.shiftInterval(base, candidate, CONFIDENCE),
        RankSum.pValue(base, candidate),
        Spread.standardDeviation(base));
  }

  /** Takes the standing of a run in a series, with the {@link GateReplay#sign} of its metric. */
  static Estimate ofSeries(Standing found, int sign) {
    Interval loss = found.interval();
    return new Estimate(
        sign * found.loss(),
        sign > 0 ? loss : new Interval(-loss.high(), -loss.low()),
        found.pValue(),
        found.noise().deviation());
  }
}
