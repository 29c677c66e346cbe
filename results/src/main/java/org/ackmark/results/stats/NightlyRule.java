package org.ackmark.results.stats;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.ackmark.results.model.Quartiles;

/**
 * Decides which benchmarks of a suite have lost speed. Real noise has outliers and second speeds,
 * so the rule uses no p value. Its constants were fitted to the simulations of {@code
 * SuiteNightsTest} and to the public histories that {@code RealNightsTest} names. Immutable.
 */
public final class NightlyRule {
  /** The limit of a lone benchmark with a long history, in deviations. */
  private static final double DEVIATIONS = 2.7;

  /** Each benchmark is one more chance of a false alarm. */
  private static final double PER_TENFOLD_SUITE = 0.3;

  /** Divided by the degrees of freedom, this widens the limit as Student's t would. */
  private static final double UNCERTAIN_NOISE = 4;

  /**
   * The variance of a reference of one run, which may be an outlier, relative to that of the noise.
   */
  private static final double UNCERTAIN_LEVEL = 6;

  /** The suite's noise is this quantile: cautious, but not raised by a few wild benchmarks. */
  private static final double NOISY = 0.8;

  /** The suite says little about a benchmark whose deviation exceeds this share of its margin. */
  private static final double WILD = 0.85;

  /** A slow speed that stays for so long is no second speed any more. */
  private static final int UNBROKEN_RUNS = 20;

  // A loss fails in its first run if it exceeds both.
  private static final double AT_ONCE_DEVIATIONS = 10;
  private static final double AT_ONCE_RANGES = 2.5;

  private static final double OUTLIER_DEVIATIONS = 4;
  private static final int RUNS_TO_SHOW_OUTLIERS = 15;

  /**
   * What a benchmark's runs show.
   *
   * @param limit the loss that three runs must exceed: the margin, or more because of the noise
   * @param failingRuns the number of latest runs that show a loss; 0 if none is shown
   * @param suspect whether the next runs must decide
   * @param badRuns the number of runs since the last good one
   */
  public record Judgement(
      NightlyNoise noise,
      double limit,
      int failingRuns,
      boolean suspect,
      boolean improved,
      int badRuns) {}

  private final int benchmarks;
  private final double suiteDeviation;
  private final boolean hasOutliers;
  private final Map<Nights, Nights> relative;
  private final NightlyRule relativeRule;
  private final Set<Integer> agesOfLosses = new HashSet<>();

  public NightlyRule(Collection<Nights> suite) {
    this(suite, CommonShift.removed(suite));
  }

  private NightlyRule(Collection<Nights> suite, Map<Nights, Nights> relative) {
    this.relative = relative;
    this.relativeRule = relative.isEmpty() ? null : new NightlyRule(relative.values(), Map.of());
    double[] deviations = suite.stream().mapToDouble(it -> it.noise.deviation()).sorted().toArray();
    this.benchmarks = deviations.length;
    this.suiteDeviation = benchmarks == 0 ? 0 : Quartiles.quantile(deviations, NOISY);
    this.hasOutliers = suite.stream().anyMatch(this::hasOutlier);
    agesOfLosses.addAll(
        suite.stream()
            .filter(it -> it.loss() > it.margin && alone(it).failingRuns > 0)
            .map(it -> it.size - it.firstBad())
            .toList());
  }

  private boolean hasOutlier(Nights nights) {
    double deviation = Math.max(suiteDeviation, nights.noise.deviation());
    return nights.noise.worst() > Math.max(1.5 * nights.margin, OUTLIER_DEVIATIONS * deviation);
  }

  /** Judges the last run of a benchmark of the suite. */
  public Judgement judge(Nights nights) {
    Judgement alone = alone(nights);
    if (alone.failingRuns > 0
        || !relative.containsKey(nights)
        || nights.loss(Nights.LASTING, 0.5) <= nights.margin) {
      return alone;
    }
    // One run may have met a new type of machine.
    Judgement among = relativeRule.alone(relative.get(nights));
    return among.failingRuns >= Nights.LASTING ? among : alone;
  }

  private Judgement alone(Nights nights) {
    NightlyNoise noise = nights.noise.among(benchmarks - 1, suiteDeviation);
    if (noise.degrees() == 0) {
      return new Judgement(noise, nights.margin, 0, true, false, 1);
    }
    int runs = nights.reference().to() - nights.reference().from();
    double deviations =
        DEVIATIONS + PER_TENFOLD_SUITE * Math.log10(benchmarks) + UNCERTAIN_NOISE / noise.degrees();
    if (nights.noise.deviation() > WILD * nights.margin) {
      deviations += UNCERTAIN_NOISE / nights.noise.degrees();
    }
    double error = noise.deviation() * Math.sqrt(1 + UNCERTAIN_LEVEL / runs / runs);

    double limit = Math.max(unusual(nights, 1), deviations * error);
    double loss = nights.loss();
    boolean repeated =
        loss > limit / 2 && Arrays.stream(nights.badLosses()).filter(it -> it > limit).count() > 1;
    return new Judgement(
        noise,
        limit,
        loss > nights.margin ? failingRuns(nights, noise, limit) : 0,
        repeated || loss > Math.max(limit, noise.worst()),
        -loss > Math.max(limit, nights.range()),
        nights.size - nights.firstBad());
  }

  private static double unusual(Nights nights, int judgedRuns) {
    return Math.max(nights.margin, nights.usualLoss(judgedRuns) + nights.margin / 2);
  }

  private int failingRuns(Nights nights, NightlyNoise noise, double limit) {
    // Chance hardly explains a loss that began together with a proven one.
    boolean joins = agesOfLosses.contains(nights.size - nights.firstBad());
    double[] bad = nights.badLosses();
    int third = bad.length - Nights.LASTING; // the worst run is left out, as it may be an outlier
    if (third >= 0
        && bad[third / 2] > unusual(nights, 1)
        && (bad[third] + bad[third + 1]) / 2 > (joins ? limit / 2 : limit)) {
      return Nights.LASTING;
    }
    // Many runs can't make up for the luck of a short reference.
    double share = nights.reference().to() - nights.reference().from() < Nights.LONG ? 0.65 : 0.5;
    if (nights.size - nights.reference().to() >= Nights.LONG
        && nights.loss(Nights.LONG, 0.25) > Math.max(unusual(nights, Nights.LONG), share * limit)) {
      return Nights.LONG;
    }
    if (nights.size > UNBROKEN_RUNS
        && nights.loss(UNBROKEN_RUNS, 0) > nights.worstOfReference() + nights.margin) {
      return UNBROKEN_RUNS;
    }
    if (nights.noise.degrees() < 2) {
      return 0; // two runs may agree by chance
    }
    // With tails like Student's t of four degrees, the worst of n outliers grows with n's fourth
    // root.

    boolean heavy = hasOutliers || nights.size < RUNS_TO_SHOW_OUTLIERS;
    double outlier =
        AT_ONCE_DEVIATIONS * noise.deviation() * (heavy ? Math.pow(benchmarks, 0.25) : 1);
    return nights.loss()
            > Math.max(nights.large(), Math.max(outlier, AT_ONCE_RANGES * nights.range()))
        ? 1
        : 0;
  }
}
