package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.ackmark.bench.load.LoadPlan;
import org.ackmark.bench.process.Tasks;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.wal.Variant;

/**
 * Selects the two best log configurations when {@code ackmark tune} runs without {@code --rate}.
 * Each configuration is first tested at a low commit rate, and the rate is raised as long as the
 * latency objective is met. After each round of tests, the slower half of the configurations is
 * eliminated. Not thread-safe; single use.
 */
final class RisingSearch {
  /** The largest number of rates that are tried of each finalist. */
  private static final int MAX_RATES = 10;

  /** The share of the search's time that is left for refining the winner's knobs. */
  private static final double REFINING_SHARE = 0.25;

  /** A setting needs about this many trials until it drops out or is a finalist. */
  private static final int TRIALS_PER_SETTING = 3;

  /** A finalist is verified at this share of its highest rate, at which noise would decide. */
  private static final double SAFE_SHARE = 0.9;

  /** The probability with which a finalist must hold that highest rate. */
  private static final double FINALIST_PROBABILITY = 0.8;

  /** A log may be this many times as fast as the one whose capacity was measured. */
  private static final int FASTER = 4;

  /** The search starts at the device's sync rate divided by this, where no log is busy. */
  private static final int IDLE_SHARE = 4;

  private static final double SLOWEST_PER_SECOND = 10;

  /** The typical difference between two short trials, as the logarithm of their ratio. */
  private static final double SPREAD = 0.35;

  /** The highest probability that a single short trial can give. */
  private static final double MAX_PROBABILITY = 0.95;

  private final TimedTrials trials;
  private final Slo slo;
  private final double syncNs;
  private final long reservedNs;

  RisingSearch(TimedTrials trials, Slo slo, double syncNs) {
    this.trials = trials;
    this.slo = slo;
    this.syncNs = syncNs;
    this.reservedNs = (long) (REFINING_SHARE * Math.max(0, trials.searchLeftNs()));
  }

  private final class Climber {
    private final Candidate candidate;
    private final RateOdds odds;
    private LoadTestResult last; // null before the first
    private int steps;

    Climber(Candidate candidate, double lowest, double highest) {
      this.candidate = candidate;
      this.odds = new RateOdds(lowest, highest);
    }

    void step() throws IOException, InterruptedException {
      step(LoadPlan.roundedRate((double) reach()));
    }

    /** Repeats a failed trial once, so that one stall does not eliminate the best setting. */
    void stepOrTwo() throws IOException, InterruptedException {
      step();
      if (probability(last) < 0.5 && !isOver()) {
        step(last.ratePerSecond());
      }
    }

    private void step(long rate) throws IOException, InterruptedException {
      last = trials.load(candidate, rate, SettingTrials.Stage.SEARCH);
      odds.tried(rate, probability(last));
      steps++;
    }

    /** Returns the rate that the setting holds with a probability of 50 %. */
    long reach() {
      return odds.heldWith(0.5);
    }

    long p99Ns() {
      return last == null ? Long.MAX_VALUE : last.p99Ns();
    }

    RuledOut ruledOut() {
      if (last == null) {
        return RuledOut.untried(candidate, TimeBudget.NO_TIME);
      }
      return last.held()
          ? new RuledOut(
              candidate, "slower at " + Quantities.number(last.ratePerSecond()) + "/s", p99Ns())
          : new RuledOut(candidate, last.problem(), null);
    }
  }

  /** Returns the probability, from this trial alone, that the bounds hold at its rate. */
  private double probability(LoadTestResult trial) {
    if (!trial.held()) {
      return 1 - MAX_PROBABILITY;
    }
    double margin =
        slo.terms().stream()
            .mapToDouble(term -> Math.log((double) term.limitNs() / trial.ns(term.statistic())))
            .min()
            .orElseThrow();
    return Math.clamp(1 / (1 + Math.exp(-margin / SPREAD)), 1 - MAX_PROBABILITY, MAX_PROBABILITY);
  }

  /** Returns the finalists, the best first. Adds every other setting to {@code ruledOut}. */
  List<Finalist> among(List<Candidate> candidates, List<RuledOut> ruledOut)
      throws IOException, InterruptedException {
    long capacity = Math.max(1, trials.capacityPerSecond(candidates.getFirst()));
    double lowest = lowest(capacity);
    List<Climber> left = new ArrayList<>();
    long affordable = Math.max(TimeBudget.FINALISTS, trialsLeft() / TRIALS_PER_SETTING);
    for (Candidate each : candidates) {
      if (left.size() < affordable) {
        left.add(new Climber(each, lowest, highest(each, capacity)));
      } else {
        ruledOut.add(RuledOut.untried(each, TimeBudget.NO_TIME));
      }
    }
    while (left.size() > TimeBudget.FINALISTS) {
      round(left, Climber::stepOrTwo);
      int stay = isOver() ? TimeBudget.FINALISTS : (left.size() + 1) / 2;
      List<Climber> slower = left.subList(stay, left.size());
      slower.forEach(climber -> ruledOut.add(climber.ruledOut()));
      slower.clear();
    }
    while (!isOver() && left.getLast().steps < MAX_RATES) {
      round(left, Climber::step);
    }
    return left.stream().map(RisingSearch::finalist).toList();
  }

  private double lowest(long capacity) {
    double idle = syncNs == 0 ? SLOWEST_PER_SECOND : 1e9 / syncNs / IDLE_SHARE;
    return Math.min(idle, (double) capacity / IDLE_SHARE);
  }

  /** The device's sync rate limits a log that syncs each commit. */
  private double highest(Candidate candidate, long capacity) {
    boolean alone =
        !candidate.isForeign()
            && candidate.options().variant().policy() == Variant.Policy.PER_COMMIT
            && syncNs > 0;
    return alone ? 1e9 / syncNs : (double) capacity * FASTER;
  }

  private static Finalist finalist(Climber climber) {
    return new Finalist(
        climber.candidate,
        LoadPlan.roundedRate(SAFE_SHARE * climber.odds.heldWith(FINALIST_PROBABILITY)));
  }

  /** Gives each a trial while there is time, then sorts them: the best first, the untried last. */
  private void round(List<Climber> climbers, Tasks.Action<Climber> turn)
      throws IOException, InterruptedException {
    for (Climber climber : climbers) {
      if (isOver()) {
        break;
      }
      turn.on(climber);
    }
    climbers.sort(
        Comparator.comparing((Climber climber) -> climber.last == null)
            .thenComparing(Comparator.comparingLong(Climber::reach).reversed())
            .thenComparingLong(Climber::p99Ns));
  }

  private boolean isOver() {
    return trialsLeft() < 1;
  }

  private long trialsLeft() {
    long loadNs = trials.loadNs(SettingTrials.Stage.SEARCH, Long.MAX_VALUE);
    return (trials.searchLeftNs() - reservedNs) / loadNs;
  }

  /**
   * The probability distribution of the highest rate that a setting holds. A short trial can be
   * wrong, so each only updates the distribution, and the next is made at its median (probabilistic
   * bisection: Horstein 1963, Waeber et al. 2013). Not thread-safe.
   */
  private static final class RateOdds {
    private static final double STEP = 1.02;

    private final double lowest;
    private final double[] odds; // the probability of each step above the lowest rate

    /** Creates a distribution that is uniform on a logarithmic scale between these rates. */
    RateOdds(double lowestPerSecond, double highestPerSecond) {
      this.lowest = lowestPerSecond;
      double steps = Math.log(highestPerSecond / lowestPerSecond) / Math.log(STEP);
      this.odds = new double[2 + (int) steps];
      Arrays.fill(odds, 1.0 / odds.length);
    }

    /** Records a trial, which alone says that the rate is held with this probability. */
    void tried(long ratePerSecond, double held) {
      double sum = 0;
      for (int i = 0; i < odds.length; i++) {
        odds[i] *= perSecond(i) >= ratePerSecond ? held : 1 - held;
        sum += odds[i];
      }
      for (int i = 0; i < odds.length; i++) {
        odds[i] /= sum;
      }
    }

    long heldWith(double chance) {
      double above = 0;
      int i = odds.length;
      while (i > 0 && above < chance) {
        above += odds[--i];
      }
      return Math.max(1, Math.round(perSecond(i)));
    }

    private double perSecond(int i) {
      return lowest * Math.pow(STEP, i);
    }
  }
}
