package org.ackmark.results.judge.compare;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Tone;

/**
 * Formats the table cells of a performance comparison, for the terminal and for CI reports. Pure.
 */
public final class EffectCells {

  private EffectCells() {}

  /**
   * Sorts new failures first, then by verdict and size of change. A point begins with its primary
   * metric.
   */
  public static List<Effect> ordered(List<Effect> effects) {
    Map<Point, List<Effect>> ofPoint = Groups.by(effects, Effect::point);
    Comparator<Effect> order =
        Comparator.comparing((Effect e) -> !e.failsAnew())
            .thenComparing(e -> e.effectPercent() == null)
            .thenComparing(Effect::outcome)
            .thenComparingDouble(e -> -size(e));
    return effects.stream()
        .filter(Effect::primary)
        .sorted(order)
        .flatMap(
            e -> ofPoint.get(e.point()).stream().sorted(Comparator.comparing(it -> !it.primary())))
        .toList();
  }

  /** Half and double are equally large. Among open verdicts, the losses matter most. */
  private static double size(Effect e) {
    double size = e.effectPercent() == null ? 0 : Math.abs(Math.log1p(e.effectPercent() / 100));
    return e.verdict() == ChangeKind.INCONCLUSIVE && !e.worse() ? -size : size;
  }

  /**
   * Lays out the effects as rows.
   *
   * @param folded whether variant, writers and verdict go on a line above their rows instead
   */
  public static Columns<Effect> columns(List<Effect> effects, RowNames names, boolean folded) {
    Columns<Effect> columns = Columns.of(effects).ruled().toned(EffectCells::tone);
    if (!folded) {
      boolean jmh = effects.stream().anyMatch(e -> e.point().jmhMode().isPresent());
      columns
          .text(
              jmh ? "benchmark" : "variant",
              e -> !e.primary() ? "" : jmh ? e.point().variant() : names.withoutLoad(e.point()))
          .text(jmh ? "threads" : "writers", e -> e.primary() ? e.point().writersLabel() : "");
    }
    columns
        .text("metric", Effect::metric)
        .number("base", e -> value(e, e.base()))
        .number("candidate", e -> value(e, e.candidate()))
        .number("effect", EffectCells::effect)
        .text("95 % interval", EffectCells::interval)
        .number("n", e -> Integer.toString(e.samples()));
    return folded
        ? columns.preceded(
            e -> e.primary() ? Phrases.joined(": ", names.withLoad(e.point()), verdict(e)) : "")
        : columns.text("verdict", EffectCells::verdict);
  }

  private static Tone tone(Effect effect) {
    boolean bad = effect.verdict() != null && effect.outcome().compareTo(Outcome.INCONCLUSIVE) <= 0;
    return !effect.primary() ? Tone.FAINT : bad ? Tone.WARNING : Tone.PLAIN;
  }

  static String verdict(Effect effect) {
    return effect.failure() == null && effect.verdict() == null
        ? ""
        : verdict(effect.outcome(), effect);
  }

  /** Formats the outcome of an effect, such as {@code REGRESSED (new)}. */
  public static String verdict(Outcome outcome, Effect effect) {
    return outcome + (effect.failsAnew() ? " (new)" : "");
  }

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
