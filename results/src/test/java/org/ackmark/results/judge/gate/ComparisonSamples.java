package org.ackmark.results.judge.gate;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.results.judge.compare.ChangeKind;
import org.ackmark.results.judge.compare.Comparison;
import org.ackmark.results.judge.compare.Design;
import org.ackmark.results.judge.compare.DroppedBlock;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.Rules;
import org.ackmark.results.judge.compare.Side;
import org.ackmark.results.model.Guarantee;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Samples;

/** Comparisons as a gate might make them. */
public final class ComparisonSamples {
  /** Every character that is special in XML, Markdown or a workflow command. */
  public static final String HOSTILE =
      "a|b <c> & \"d\" `e` 100 %, f: $g$ \u0001\r\n::error::h [i](j) \ud83d\ude00";

  private ComparisonSamples() {}

  public static Effect effect(String variant, double percent, ChangeKind verdict) {
    return effect(Samples.point(variant, Guarantee.POWER_LOSS, 64), percent, verdict, null, null);
  }

  public static Effect effect(
      Point point, Double percent, ChangeKind verdict, Integer moreSamples, String note) {
    boolean known = percent != null;
    return new Effect(
        point,
        "commitsPerSecond",
        true,
        true,
        known ? 41_200.0 : null,
        known ? 41_200 * (1 + percent / 100) : null,
        known ? 12 : 0,
        percent,
        known ? Double.valueOf(percent - 3) : null,
        known ? Double.valueOf(percent + 3) : null,
        0.001,
        0.004,
        5,
        "calibration",
        2.0,
        3.0,
        verdict,
        moreSamples,
        note,
        null,
        null);
  }

  /** Returns a secondary effect, which gets no verdict. */
  public static Effect secondary(Effect effect) {
    return new Effect(
        effect.point(),
        "p99Ns",
        false,
        false,
        1e6,
        2e6,
        12,
        100.0,
        90.0,
        110.0,
        0.01,
        null,
        5,
        "calibration",
        2.0,
        3.0,
        null,
        null,
        null,
        null,
        null);
  }

  public static Comparison comparison(ChangeKind verdict, Effect... effects) {
    return comparison("candidate", verdict, null, List.of(effects), List.of());
  }

  public static Comparison undecided(String why, Effect... effects) {
    return comparison("candidate", null, why, List.of(effects), List.of());
  }

  public static Comparison comparison(
      String candidate, ChangeKind verdict, String why, List<Effect> effects, List<String> notes) {
    return new Comparison(
        Comparison.SCHEMA,
        1,
        "gate",
        Design.PAIRED_BLOCKS,
        new Side("base", List.of("run-1"), List.of("aaaa")),
        new Side(candidate, List.of("run-1"), List.of("bbbb")),
        Rules.STANDARD,
        12,
        List.of(new DroppedBlock(3, "disturbed: the probe moved")),
        effects,
        List.of(),
        List.of(),
        verdict,
        why,
        notes,
        null);
  }

  public static GateResult result(Comparison... comparisons) {
    return GateResult.of("gate", Samples.environment(), List.of(comparisons));
  }

  public static GateResult unable(String problem) {
    return GateResult.unable("gate", Samples.environment(), problem);
  }

  /** Returns regressions of many points, smallest first. */
  public static Comparison regressed(int points) {
    List<Effect> effects = new ArrayList<>();
    for (int i = 0; i < points; i++) {
      effects.add(effect("variant-" + i, -10 - i / 100.0, ChangeKind.REGRESSED));
    }
    return comparison("candidate", ChangeKind.REGRESSED, null, effects, List.of());
  }
}
