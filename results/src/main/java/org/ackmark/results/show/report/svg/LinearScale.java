package org.ackmark.results.show.report.svg;

import java.util.ArrayList;
import java.util.List;

/** A linear scale for a chart axis. Its ticks are multiples of 1, 2 or 5 times a power of ten. */
public record LinearScale(double min, double max) implements Scale {
  private static final int STEPS = 5;

  public LinearScale {
    if (!(min < max) || !Double.isFinite(max - min)) {
      throw new IllegalArgumentException("min=" + min + " max=" + max);
    }
  }

  /** Returns a scale from 0 to a round value of at least {@code value}. */
  public static LinearScale upTo(double value) {
    double step = step(value <= 0 ? 1 : value, STEPS);
    return new LinearScale(0, step * Math.max(1, Math.ceil(value / step - 1e-9)));
  }

  @Override
  public double place(double value) {
    return Math.clamp((value - min) / (max - min), 0, 1);
  }

  @Override
  public List<Double> ticks(int maxCount) {
    double step = step(max - min, Math.max(1, maxCount - 1));
    List<Double> ticks = new ArrayList<>();
    for (long i = (long) Math.ceil(min / step - 1e-9); i * step <= max + step * 1e-9; i++) {
      ticks.add(i * step);
    }
    return ticks;
  }

  /**
   * Returns the smallest of 1, 2 and 5 times a power of ten that covers the span in that many
   * steps.
   */
  private static double step(double span, int steps) {
    double rough = span / steps;
    double power = Math.pow(10, Math.floor(Math.log10(rough)));
    for (int factor : new int[] {1, 2, 5}) {
      if (rough <= factor * power * (1 + 1e-9)) {
        return factor * power;
      }
    }
    return 10 * power;
  }
}
