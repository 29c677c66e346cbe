package org.ackmark.results.judge.crash;

import java.util.Arrays;
import org.ackmark.results.model.Checks;
import org.apache.commons.statistics.descriptive.Quantile;

/**
 * The median, p99 and maximum of a quantity, such as lost bytes, over all tested crashes. The unit
 * is given by the name of the field that holds this record, such as {@code lostBytes}. Immutable.
 *
 * @param p50 the median
 * @param p99 the 99th percentile
 * @param max the maximum
 */
public record Spread(long p50, long p99, long max) {
  /** The spread of a value that is 0 in every state. */
  public static final Spread ZERO = new Spread(0, 0, 0);

  public Spread {
    Checks.atLeast(0, "p50", p50);
    Checks.atLeast(p50, "p99", p99);
    Checks.atLeast(p99, "max", max);
  }

  /**
   * Returns the nearest-rank percentiles of one value per state; {@link #ZERO} if there are none.
   */
  public static Spread of(long[] values) {
    if (values.length == 0) {
      return ZERO;
    }
    double[] ranked =
        Quantile.withDefaults()
            .with(Quantile.EstimationMethod.HF1)
            .evaluate(Arrays.stream(values).asDoubleStream().toArray(), 0.5, 0.99, 1);
    return new Spread((long) ranked[0], (long) ranked[1], (long) ranked[2]);
  }
}
