package org.ackmark.results.stats;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Arrays;
import org.ackmark.results.model.Quartiles;

/** The 95 % confidence interval of a rate, from the rate's own measurements. Immutable. */
public record RateInterval(@JsonIgnore double median, double low, double high, int measurements) {
  /**
   * Returns the interval of two or more positive rates. Both bounds are the same factor from their
   * median.
   */
  public static RateInterval of(double[] rates) {
    double median = Quartiles.of(rates).median();
    Interval logs =
        TrimmedMean.interval(
            Arrays.stream(rates).map(Math::log).toArray(),
            Math.log(median),
            TrimmedMean.CONFIDENCE);
    return new RateInterval(median, Math.exp(logs.low()), Math.exp(logs.high()), rates.length);
  }

  /**
   * Returns the longer side, such as {@code ±12%}, or {@code wide} from 100 % on, so that a table
   * keeps room for it.
   */
  public String plusMinus() {
    long percent = Math.round(100 * (high / median - 1));
    return percent < 100 ? "±" + Math.max(1, percent) + "%" : "wide";
  }

  /** Returns the ratio to a rate that was measured at other times, so that their errors add up. */
  public PairedRatio dividedBy(RateInterval base) {
    double ratio = median / base.median;
    double error = Math.hypot(Math.log(high / median), Math.log(base.high / base.median));
    return new PairedRatio(
        ratio,
        ratio / Math.exp(error),
        ratio * Math.exp(error),
        Math.min(measurements, base.measurements),
        Math.abs(Math.log(ratio)) > error);
  }
}
