package org.ackmark.bench.tune;

import java.util.concurrent.TimeUnit;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.objective.ReplicaTerms;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.bench.tune.SettingTrials.Stage;
import org.ackmark.results.judge.answer.SeparateDisk;
import org.ackmark.results.model.Slo.Statistic;

/**
 * Plans load test durations so that tuning fits in the {@code --time} limit. {@link TimedTrials}
 * enforces the limit at run time. Immutable.
 *
 * @param budgetNs time for the whole command
 */
record TimeBudget(Requirement requirement, long budgetNs, Scenario scenario) {
  /** The reason why a setting was not tried. */
  static final String NO_TIME = "not tested within the time limit";

  /** Fewer blocks give no 90 % interval. */
  static final int MIN_BLOCKS = 5;

  /** The number of settings that are verified. */
  static final int FINALISTS = 2;

  /** The time for crashing the finalists, and for the control. */
  static final long LOSSES_NS = FINALISTS * LossCheck.SIMULATED_NS + 2_000_000_000L;

  /** The time for deleting the logs and writing the report. */
  static final long END_NS = 5_000_000_000L;

  /** The number of rates that a search for the highest rate needs at least. */
  private static final int MIN_RATES = 5;

  /** A load at a low rate may be this many times as long as others, to collect enough values. */
  private static final int MAX_STRETCH = 6;

  /** The margin for random arrivals in standard deviations; 1 load in 3 million exceeds it. */
  private static final int DEVIATIONS = 5;

  /**
   * The planned time for preparing files, probing, settling, and a share of warming up a fresh JVM.
   */
  private static final long SETUP_NS = 3_000_000_000L;

  /** A load's share of the time in which replicas in other JVMs start and warm up. */
  private static final long NODES_NS = 5_000_000_000L;

  private static final long RENEWS_FROM_NS = TimeUnit.MINUTES.toNanos(8);
  private static final long MIN_WINDOW_NS = 1_000_000_000;

  /** A test lowers it, to have short loads within a time limit that suits a busy machine. */
  private static final long MAX_WINDOW_NS =
      TimeUnit.SECONDS.toNanos(Long.getLong("ackmark.longestTuneWindowSeconds", 5));

  private static final int WINDOWS_PER_BUDGET = 100;

  /** A comparison of places for the background I/O may take this share of the budget. */
  private static final double COMPARISON_SHARE = 0.3;

  /**
   * Returns the time for measuring the best setting alone and beside the background I/O; 0 if that
   * is left out.
   */
  long comparisonNs() {
    int places =
        switch (scenario.place()) {
          case ALONE -> 1;
          case BESIDE -> 2;
          case SECOND_DIRECTORY -> 3;
        };
    long ns = SeparateDisk.MIN_BLOCKS * (overheadNs() + blockWindowNs()) * places;
    return places > 1 && ns <= COMPARISON_SHARE * budgetNs ? ns : 0;
  }

  /**
   * Returns whether each block of the verification gets fresh JVMs and new files. Those take longer
   * to prepare than to measure, so a short budget, or one for replicas, is better spent on more
   * blocks.
   */
  boolean renews() {
    return requirement.replicas().isEmpty() && budgetNs >= RENEWS_FROM_NS;
  }

  /** Returns the time that is kept for {@link ZoneLoads}, after the verification. */
  long zonesNs() {
    int loads = requirement.replicas().map(on -> on.otherLayouts().size()).orElse(0);
    return loads * (overheadNs() + blockWindowNs());
  }

  /**
   * Returns for how many verifications the search leaves time. Loads in zones are so long that a
   * second one would take all the time of the search.
   */
  int reservedFinalists() {
    return requirement.replicas().flatMap(ReplicaTerms::zones).isPresent() ? 1 : FINALISTS;
  }

  /** Returns the planned time of a load outside of its window. */
  long overheadNs() {
    boolean nodes = requirement.replicas().filter(on -> !on.placement().sharesJvm()).isPresent();
    return WarmUp.WARM_NS + SETUP_NS + (nodes ? NODES_NS : 0);
  }

  /** Returns how long a load is measured: longer where few records arrive. */
  long windowNs(Stage stage, long ratePerSecond) {
    // Several quorums share the budget, and each needs its own search and verification.
    boolean shared = requirement.replicas().filter(it -> !it.alternatives().isEmpty()).isPresent();
    long blockNs =
        Math.clamp(budgetNs / WINDOWS_PER_BUDGET / (shared ? 2 : 1), MIN_WINDOW_NS, MAX_WINDOW_NS);
    long usualNs = stage == Stage.VERIFICATION ? blockNs : Math.max(MIN_WINDOW_NS, blockNs / 2);
    long values = Math.max(Statistic.P99.minCount(), requirement.bounds().minCount());
    long neededNs =
        (long) (1e9 * (values + DEVIATIONS * Math.sqrt((double) values)) / ratePerSecond);
    boolean asked = requirement.ratePerSecond().isPresent();
    return scenario.windowNs(
        Math.clamp(neededNs, usualNs, asked ? Long.MAX_VALUE : MAX_STRETCH * usualNs));
  }

  /** Returns the window of a block at the requested rate, or at a high one if there is none. */
  long blockWindowNs() {
    return windowNs(Stage.VERIFICATION, requirement.ratePerSecond().orElse(Long.MAX_VALUE));
  }

  /** Returns the planned time of the verification with this many blocks, without a search. */
  long verificationNs(long blocks) {
    return LOSSES_NS
        + blocks * FINALISTS * (overheadNs() + blockWindowNs())
        + zonesNs()
        + comparisonNs()
        + END_NS;
  }

  /** Returns the shortest time in which an answer is possible. */
  long minNs() {
    int moreLoads = requirement.ratePerSecond().isPresent() ? 0 : MIN_RATES + MIN_BLOCKS;
    return verificationNs(MIN_BLOCKS) + moreLoads * (overheadNs() + blockWindowNs());
  }

  boolean fits() {
    return minNs() <= budgetNs;
  }
}
