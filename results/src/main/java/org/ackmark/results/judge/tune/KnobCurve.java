package org.ackmark.results.judge.tune;

import java.util.List;
import org.ackmark.results.model.Checks;

/**
 * The response times measured during tuning for each value of one log parameter. Immutable.
 *
 * @param knob the parameter's name in a profile, such as {@code maxDelay} or {@code variant}
 * @param setting the log configuration in which the parameter was varied, such as {@code group}
 * @param ratePerSecond the rate of the trials
 * @param points the result for each parameter value, in ascending order if the values are numbers
 */
public record KnobCurve(String knob, String setting, long ratePerSecond, List<Point> points) {
  public KnobCurve {
    Checks.text("knob", knob);
    Checks.text("setting", setting);
    points = List.copyOf(points);
    if (points.isEmpty()) {
      throw new IllegalArgumentException("knob=" + knob + " has no points");
    }
  }

  /**
   * One value of the knob.
   *
   * @param label the value in human-readable form
   * @param value the value, in nanoseconds for a time; absent if it is not a number
   * @param held whether at least one trial sustained the rate
   * @param chosen whether this is the best setting of the run
   * @param limitedNs as in {@link TunedSetting}
   */
  public record Point(
      String label,
      Long value,
      long p50Ns,
      long p99Ns,
      int trials,
      boolean held,
      boolean chosen,
      Long limitedNs) {
    public Point {
      Checks.text("label", label);
      Checks.atLeast(0, "value", value);
    }
  }

  public boolean numeric() {
    return points.stream().allMatch(point -> point.value() != null);
  }
}
