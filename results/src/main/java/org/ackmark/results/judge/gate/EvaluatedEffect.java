package org.ackmark.results.judge.gate;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Design;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.EffectCells;
import org.ackmark.results.judge.compare.Margin;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.tradeoff.RowNames;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;

/**
 * The measured change in one benchmark's primary metric, and the outcome to report to CI. To detect
 * noise, a run can measure two identical copies of the base build. If even these copies perform
 * differently, a regression in the candidate build is reported as inconclusive.
 */
public record EvaluatedEffect(Comparison comparison, Effect effect, String title) {
  private static final Comparator<EvaluatedEffect> WORST_FIRST =
      Comparator.comparing((EvaluatedEffect it) -> !it.effect.failsAnew())
          .thenComparing(EvaluatedEffect::outcome)
          .thenComparing(Comparator.comparingDouble(EvaluatedEffect::harmPercent).reversed());

  static List<EvaluatedEffect> worstFirst(List<Comparison> comparisons) {
    return comparisons.stream().flatMap(EvaluatedEffect::of).sorted(WORST_FIRST).toList();
  }

  public static Stream<EvaluatedEffect> of(Comparison comparison) {
    // A name depends only on the points of its own variant, and a suite may have thousands.
    Map<String, List<Point>> alike = Groups.by(comparison.names().points(), Point::variant);
    return comparison.judged().stream()
        .map(effect -> {
          RowNames names = new RowNames(alike.get(effect.point().variant()));
          return new EvaluatedEffect(comparison, effect, names.withLoad(effect.point()));
        });
  }

  public Outcome outcome() {
    boolean open = comparison.verdict() == null || vetoed();
    return open && effect.failure() == null ? Outcome.INCONCLUSIVE : effect.outcome();
  }

  /** Returns why there is no verdict, and any caveats; empty if there are none. */
  public String remark() {
    Integer more = effect.moreSamples();
    String unit = comparison.design() == Design.PAIRED_BLOCKS ? "blocks" : "samples";
    return Phrases.joined(
        "; ",
        effect.note(),
        widened(),
        comparison.noVerdict(),
        vetoed() ? "not confirmed: two copies of the base build also differed" : null,
        more == null ? null : "about " + more + " more " + unit + " needed for a verdict");
  }

  /** Returns effect, interval, margin and note in one line. */
  public String sentence() {
    if (effect.effectPercent() == null) {
      return effect.metric() + ": " + (remark().isEmpty() ? "not measured" : remark());
    }
    String estimate =
        "%s %s, interval %s, margin %s, %s samples, %s in the base, %s in the candidate"
            .formatted(
                effect.metric(),
                EffectCells.effect(effect),
                EffectCells.interval(effect),
                Margin.range(effect.marginPercent()),
                effect.samples(),
                EffectCells.value(effect, effect.base()),
                EffectCells.value(effect, effect.candidate()));
    return remark().isEmpty() ? estimate : estimate + "; " + remark();
  }

  /** Returns the slowdown that was tolerated: the margin, unless a baseline's noise is larger. */
  public double limitPercent() {
    Double limit = effect.detectablePercent();
    boolean wider =
        comparison.design() == Design.SESSIONS
            && limit != null
            && limit >= effect.marginPercent() + 0.5;
    return wider ? limit : effect.marginPercent();
  }

  private String widened() {
    return limitPercent() > effect.marginPercent()
        ? "noise can hide a slowdown of up to " + EffectCells.limit(effect, limitPercent())
        : null;
  }

  private boolean vetoed() {
    return effect.verdict() == ChangeKind.REGRESSED && comparison.verdict() != ChangeKind.REGRESSED;
  }

  /** Returns the change for the worse; negative for an improvement, 0 if it is unknown. */
  private double harmPercent() {
    double change = Objects.requireNonNullElse(effect.effectPercent(), 0.0);
    return effect.higherIsBetter() ? -change : change;
  }
}
