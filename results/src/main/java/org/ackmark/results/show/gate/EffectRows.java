package org.ackmark.results.show.gate;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.EffectCells;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.text.Columns;
import org.ackmark.results.text.Tone;

/** Orders the effects of a comparison, and lays them out as the rows of a table. Pure. */
final class EffectRows {
  private EffectRows() {}

  /**
   * Sorts new failures first, then by verdict and size of change. A point begins with its primary
   * metric.
   */
  static List<Effect> ordered(List<Effect> effects) {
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
  static Columns<Effect> columns(List<Effect> effects, RowNames names, boolean folded) {
    Columns<Effect> columns = Columns.of(effects).ruled().toned(EffectRows::tone);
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
        .number("base", e -> EffectCells.value(e, e.base()))
        .number("candidate", e -> EffectCells.value(e, e.candidate()))
        .number("effect", EffectCells::effect)
        .text("95 % interval", EffectCells::interval)
        .number("n", e -> Integer.toString(e.samples()));
    return folded
        ? columns.preceded(
            e -> e.primary() ? Phrases.joined(": ", names.withLoad(e.point()), verdict(e)) : "")
        : columns.text("verdict", EffectRows::verdict);
  }

  private static Tone tone(Effect effect) {
    boolean bad = effect.verdict() != null && effect.outcome().compareTo(Outcome.INCONCLUSIVE) <= 0;
    return !effect.primary() ? Tone.FAINT : bad ? Tone.WARNING : Tone.PLAIN;
  }

  private static String verdict(Effect effect) {
    return effect.failure() == null && effect.verdict() == null
        ? ""
        : verdict(effect.outcome(), effect);
  }

  /** Formats the outcome of an effect, such as {@code REGRESSED (new)}. */
  static String verdict(Outcome outcome, Effect effect) {
    return outcome + (effect.failsAnew() ? " (new)" : "");
  }
}
