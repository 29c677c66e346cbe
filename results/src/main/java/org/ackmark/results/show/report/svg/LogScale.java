package org.ackmark.results.show.report.svg;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * A logarithmic scale for a chart axis.
 *
 * @param min the value at position 0; above 0
 */
public record LogScale(double min, double max) implements Scale {
  private static final List<int[]> FACTORS =
      List.of(new int[] {1, 2, 5}, new int[] {1, 3}, new int[] {1});

  public LogScale {
    if (!(min > 0) || !(min < max) || !Double.isFinite(max)) {
      throw new IllegalArgumentException("min=" + min + " max=" + max);
    }
  }

  /** Returns a scale that covers the positive values with some padding, at least a decade wide. */
  public static LogScale around(DoubleStream values) {
    double[] above = values.filter(value -> value > 0).sorted().toArray();
    double low = above.length == 0 ? 1 : above[0];
    double high = above.length == 0 ? 10 : above[above.length - 1];
    double missing = Math.max(0, 1 - Math.log10(high / low)) / 2 + 0.06;
    return new LogScale(low / Math.pow(10, missing), high * Math.pow(10, missing));
  }

  /** Returns a scale that covers the numbers, ignoring nulls. */
  public static LogScale around(Stream<? extends Number> values) {
    return around(values.filter(Objects::nonNull).mapToDouble(Number::doubleValue));
  }

  @Override
  public double place(double value) {
    double clamped = Math.clamp(value, min, max);
    return (Math.log(clamped) - Math.log(min)) / (Math.log(max) - Math.log(min));
  }

  /** Returns the decades, with values between them if there is room. */
  @Override
  public List<Double> ticks(int maxCount) {
    for (int[] factors : FACTORS) {
      List<Double> ticks = within(factors, 1);
      if (ticks.size() <= maxCount) {
        return ticks;
      }
    }
    int decades = within(new int[] {1}, 1).size();
    return within(new int[] {1}, (decades + maxCount - 1) / maxCount);
  }

  private List<Double> within(int[] factors, int everyDecade) {
    List<Double> ticks = new ArrayList<>();
    int first = (int) Math.floor(Math.log10(min));
    for (int power = first; power <= Math.log10(max) + 1e-9; power++) {
      for (int factor : factors) {
        double tick = factor * Math.pow(10, power);
        boolean inside = tick >= min * (1 - 1e-9) && tick <= max * (1 + 1e-9);
        if (inside && Math.floorMod(power, everyDecade) == 0) {
          ticks.add(tick);
        }
      }
    }
    return ticks;
  }
}
