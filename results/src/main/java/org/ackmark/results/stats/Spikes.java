package org.ackmark.results.stats;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.ackmark.results.model.Quartiles;

/**
 * Removes extreme values that last for only one or two runs, with a Hampel filter. One such value
 * would raise the variance so much that a t test finds no change near it. Pure.
 */
public final class Spikes {
  /** The median of a value and so many on each side follows every step that lasts. */
  private static final int REACH = Nights.LASTING - 1;

  /** A spike is so many times further from that median than one run usually is from the next. */
  private static final double USUAL_DISTANCES = 10;

  private Spikes() {}

  /**
   * Returns a copy in which each spike is replaced by the median around it. The first and last
   * values stay, because they may belong to a lasting level.
   */
  public static double[] removed(double[] values) {
    double[] kept = values.clone();
    if (values.length <= 2 * REACH) {
      return kept;
    }
    double usual =
        Quartiles.of(
                IntStream.range(1, values.length)
                    .mapToDouble(i -> Math.abs(values[i] - values[i - 1]))
                    .toArray())
            .median();
    for (int i = REACH; i < values.length - REACH; i++) {
      double median = Quartiles.of(Arrays.copyOfRange(values, i - REACH, i + REACH + 1)).median();
      kept[i] = Math.abs(values[i] - median) > USUAL_DISTANCES * usual ? median : values[i];
    }
    return kept;
  }
}
