package org.ackmark.results.judge.compare;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.ackmark.results.model.GateQuestion;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.stats.Holm;
import org.ackmark.results.stats.Power;
import org.ackmark.results.stats.SignFlip;

/**
 * Assigns a verdict, such as "regressed", to the primary metric of each benchmark in a comparison
 * of two builds. Because many metrics are tested at once, their p values are first corrected by
 * Holm's method. Pure.
 */
final class Family {
  private static final int MAX_SAMPLES = 400;

  /** A fixed interval of this confidence is about as wide as a sequential one of 95 %. */
  private static final double LIKE_SEQUENTIAL = 0.996;

  private final boolean paired;
  private final double confidence;
  private final int blocksPerSample;

  Family(Design design) {
    this(design, GateQuestion.NONE);
  }

  Family(Design design, GateQuestion question) {
    this.blocksPerSample = question.blocksPerJvm();
    this.confidence = question.isSequential() ? LIKE_SEQUENTIAL : Rules.STANDARD.confidence();
    this.paired = design == Design.PAIRED_BLOCKS;
  }

  /** Returns the primary effects, with their verdicts unless there is an obstacle. */
  List<Effect> judged(List<LogEffect> primaries, String obstacle) {
    if (obstacle != null || primaries.isEmpty()) {
      return shown(primaries, true);
    }
    double[] adjusted =
        Holm.adjusted(primaries.stream().mapToDouble(it -> it.estimate().p()).toArray());
    return IntStream.range(0, adjusted.length)
        .mapToObj(i -> judged(primaries.get(i), adjusted[i], adjusted.length))
        .toList();
  }

  private Effect judged(LogEffect e, double pAdjusted, int family) {
    ChangeKind estimated = e.change(pAdjusted);
    boolean hidden = estimated == ChangeKind.SAME && e.margin().blind();
    ChangeKind verdict = e.gaps().allowed(hidden ? ChangeKind.INCONCLUSIVE : estimated);
    if (e.samples() == 0 || estimated != ChangeKind.INCONCLUSIVE && !hidden) {
      return effect(e, true, pAdjusted, verdict, null, e.note());
    }
    boolean chance = beyond(e);
    Integer more = hidden ? null : chance ? moreAgainstChance(e, family) : more(e);
    String why = hidden ? Margin.WHY_BLIND : chance ? chance(pAdjusted, family) : reaches(e);
    return effect(e, true, pAdjusted, verdict, more, why);
  }

  /** Returns the effects without verdicts, marked as primary or not. */
  List<Effect> shown(List<LogEffect> effects, boolean primary) {
    return effects.stream().map(e -> effect(e, primary, null, null, null, e.note())).toList();
  }

  /** Returns the minimum number of blocks that can detect a change among this many metrics. */
  int minBlocks(int family) {
    int blocks = 1;
    while (Holm.largestFamily(SignFlip.smallestPValue(blocks), Rules.STANDARD.alpha()) < family) {
      blocks++;
    }
    return blocks;
  }

  private Effect effect(
      LogEffect e,
      boolean primary,
      Double pAdjusted,
      ChangeKind verdict,
      Integer more,
      String why) {
    boolean known = e.samples() > 0;
    boolean spread = e.samples() > 1;
    return new Effect(
        e.point(),
        e.metric().label(),
        e.metric().higherIsBetter(),
        primary,
        e.base(),
        e.candidate(),
        e.samples(),
        known ? percent(e.center()) : null,
        percent(e.interval().low()),
        percent(e.interval().high()),
        known ? e.estimate().p() : null,
        known ? pAdjusted : null,
        e.margin().percent(),
        e.margin().source(),
        spread ? percent(e.estimate().deviation()) : null,
        spread ? detectable(e) : null,
        verdict,
        more,
        primary ? e.gaps().with(why) : why,
        primary ? e.gaps().failure() : null,
        null);
  }

  private Double detectable(LogEffect e) {
    double log = Power.detectable(spread(e), e.samples(), confidence, Rules.STANDARD.power());
    return percent(e.margin().log() + log);
  }

  /**
   * Returns the deviation of a difference: as measured for pairs, else √2 times that of one side.
   */
  private double spread(LogEffect e) {
    return (paired ? 1 : Math.sqrt(2)) * e.estimate().deviation();
  }

  private static boolean beyond(LogEffect e) {
    double margin = e.margin().log();
    return e.interval().low() > margin || e.interval().high() < -margin;
  }

  private String chance(double pAdjusted, int family) {
    return String.format(
        Locale.ROOT,
        "not statistically significant: p is %.2g%s, and must not be above %s",
        pAdjusted,
        family == 1 ? "" : " after the correction for " + family + " metrics",
        Rules.STANDARD.alpha());
  }

  private String reaches(LogEffect e) {
    if (!e.interval().bounded()) {
      String samples =
          Quantities.count(e.samples(), blocksPerSample > 1 ? "JVM set" : paired ? "block" : "run");
      return samples + (e.samples() == 1 ? " is" : " are") + " too few for a confidence interval";
    }

    double best = Math.min(loss(e, e.interval().low()), loss(e, e.interval().high()));
    if (best > 0 && loss(e, e.center()) > e.margin().log()) { // a wider margin would hide it
      return "it is worse, probably by more than the margin";
    }
    double worst = Math.max(loss(e, e.interval().low()), loss(e, e.interval().high()));
    return String.format(
        Locale.ROOT,
        "the confidence interval lies partly beyond the margin; a margin of %.0f %% would pass",
        Math.ceil(100 * Math.expm1(worst)));
  }

  private static double loss(LogEffect e, double change) {
    return e.metric().higherIsBetter() ? -change : change;
  }

  /** Returns the number of further samples needed for the interval to clear the margin. */
  private Integer more(LogEffect e) {
    double distance = Math.abs(loss(e, e.center()) - e.margin().log());
    return more(e, distance, Rules.STANDARD.confidence(), 1);
  }

  /** Returns the number of further samples needed for an effect of this size to be significant. */
  private Integer moreAgainstChance(LogEffect e, int family) {
    int min = paired ? minBlocks(family) : 1;
    return more(e, Math.abs(e.center()), 1 - Rules.STANDARD.alpha() / family, min);
  }

  private Integer more(LogEffect e, double distance, double confidence, int min) {
    if (spread(e) == 0 || distance == 0) {
      return null;
    }
    int enough =
        Power.blocksFor(spread(e), distance, 0, confidence, Rules.STANDARD.power(), MAX_SAMPLES);
    return enough >= MAX_SAMPLES
        ? null
        : blocksPerSample * Math.max(1, Math.max(min, enough) - e.samples());
  }

  /** Converts a log ratio to a percentage; null if it is unbounded. */
  private static Double percent(double log) {
    double percent = 100 * Math.expm1(log);
    return Double.isFinite(percent) && log != Double.NEGATIVE_INFINITY ? percent : null;
  }
}
