package org.ackmark.results.judge.compare;

import org.ackmark.results.model.Quantities;

/**
 * Formats the figures of an effect, for tables and for the sentences that a verdict stores. Pure.
 */
public final class EffectCells {

  private EffectCells() {}

  /** Formats the median of one side with the unit in the metric's name. */
  public static String value(Effect effect, Double value) {
    return Quantities.metricValue(effect.metric(), value);
  }

  /** Formats the estimated change, such as {@code -18.2 %}. */
  public static String effect(Effect effect) {
    return Quantities.change(effect.effectPercent());
  }

  /**
   * Formats a limit against a baseline. It counts added time, so for a throughput the matching
   * change follows: {@code 150 % more time (effect -60 %)}.
   */
  public static String limit(Effect effect, double percent) {
    String limit = Math.round(percent) + " %";
    return effect.higherIsBetter()
        ? "%s more time (effect -%s %%)"
            .formatted(limit, Math.round(100 * percent / (100 + percent)))
        : limit;
  }

  /** Formats the interval, such as {@code -21.0 to -15.3 %}; empty if there is no estimate. */
  public static String interval(Effect effect) {
    if (effect.effectPercent() == null) {
      return "";
    }
    if (effect.lowPercent() == null && effect.highPercent() == null) {
      return "unbounded";
    }
    String low = effect.lowPercent() == null ? "below" : end(effect.lowPercent());
    String high = effect.highPercent() == null ? "above" : end(effect.highPercent());
    return low + " to " + high + " %";
  }

  private static String end(double percent) {
    return Quantities.change(percent).replace(" %", "");
  }
}
