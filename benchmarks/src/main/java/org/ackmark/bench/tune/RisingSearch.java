package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.ackmark.bench.load.Search;
import org.ackmark.bench.objective.Slo;
import org.ackmark.results.Quantities;
import org.ackmark.wal.Variant;

/**
 * Without a rate: all settings begin far below what the device can do, go up as long as they stay
 * within the bounds, and the half that gets less far falls out, until two are left. For one thread,
 * once.
 */
final class RisingSearch {
  /** The largest number of rates that are tried of each finalist. */
  private static final int MAX_RATES = 10;

  /** The share of the search's time that is left for refining the winner's knobs. */
  private static final double REFINING_SHARE = 0.25;

  /** A setting needs about this many trials until it drops out or is a finalist. */
  private static final int TRIALS_PER_SETTING = 3;

  /** At the highest rate chance decides; this much below it does not. */
  private static final double SAFE_SHARE = 0.9;

  /** After few trials that is far below the rate that is held as likely as not. */
  private static final double SURELY = 0.8;

  /** A log may be as much faster than the one that was tried without a rate. */
  private static final int FASTER = 4;

  /** With so small a part of the syncs that the device can do, no log is busy. */
  private static final int IDLE_SHARE = 4;

  private static final double SLOWEST_PER_SECOND = 10;

  /** Response times of two short trials at one rate differ by about that factor, as a logarithm. */
  private static final double SPREAD = 0.35;

  /** No short trial is believed more than that. */
  private static final double MAX_BELIEF = 0.95;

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
    private SettingLoad last; // null before the first
    private int steps;

    Climber(Candidate candidate, double lowest, double highest) {
      this.candidate = candidate;
      this.odds = new RateOdds(lowest, highest);
    }

    void step() throws IOException, InterruptedException {
      step(Search.rounded((double) reach()));
    }

    /** A hiccup of the machine must not end the race for the best of all. */
    void stepOrTwo() throws IOException, InterruptedException {
      step();
      if (belief(last) < 0.5 && !isOver()) {
        step(last.ratePerSecond());
      }
    }

    private void step(long rate) throws IOException, InterruptedException {
      last = trials.load(candidate, rate, SettingTrials.Stage.SEARCH);
      odds.tried(rate, belief(last));
      steps++;
    }

    /** The highest rate that it holds as likely as not. */
    long reach() {
      return odds.heldWith(0.5);
    }

    long p99Ns() {
      return last == null ? Long.MAX_VALUE : last.p99Ns();
    }

    RuledOut fallen() {
      if (last == null) {
        return RuledOut.untried(candidate, TimeBudget.NO_TIME);
      }
      return last.held()
          ? new RuledOut(
              candidate, "slower at " + Quantities.number(last.ratePerSecond()) + "/s", p99Ns())
          : new RuledOut(candidate, last.trouble(), null);
    }
  }

  /** How likely the bounds hold at that rate, going by this one trial. */
  private double belief(SettingLoad attempt) {
    if (!attempt.held()) {
      return 1 - MAX_BELIEF;
    }
    double margin =
        slo.terms().stream()
            .mapToDouble(term -> Math.log((double) term.limitNs() / attempt.ns(term.figure())))
            .min()
            .orElseThrow();
    return Math.clamp(1 / (1 + Math.exp(-margin / SPREAD)), 1 - MAX_BELIEF, MAX_BELIEF);
  }

  /** Returns the finalists, the best first. Adds every other setting to {@code fallen}. */
  List<Finalist> among(List<Candidate> candidates, List<RuledOut> fallen)
      throws IOException, InterruptedException {
    long most = Math.max(1, trials.capacityPerSecond(candidates.getFirst()));
    double idle = syncNs == 0 ? SLOWEST_PER_SECOND : 1e9 / syncNs / IDLE_SHARE;
    double lowest = Math.min(idle, (double) most / IDLE_SHARE);
    List<Climber> left = new ArrayList<>();
    long affordable = Math.max(TimeBudget.FINALISTS, trialsLeft() / TRIALS_PER_SETTING);
    for (Candidate each : candidates) {
      if (left.size() < affordable) {
        left.add(new Climber(each, lowest, highest(each, most)));
      } else {
        fallen.add(RuledOut.untried(each, TimeBudget.NO_TIME));
      }
    }
    while (left.size() > TimeBudget.FINALISTS) {
      round(left, Climber::stepOrTwo);
      int stay = isOver() ? TimeBudget.FINALISTS : (left.size() + 1) / 2;
      List<Climber> slower = left.subList(stay, left.size());
      slower.forEach(climber -> fallen.add(climber.fallen()));
      slower.clear();
    }
    while (!isOver() && left.getLast().steps < MAX_RATES) {
      round(left, Climber::step);
    }
    return left.stream().map(RisingSearch::entrant).toList();
  }

  /** The device's sync rate limits a log that syncs each commit. */
  private double highest(Candidate candidate, long most) {
    boolean alone =
        !candidate.isForeign()
            && candidate.options().variant().policy() == Variant.Policy.PER_COMMIT
            && syncNs > 0;
    return alone ? 1e9 / syncNs : (double) most * FASTER;
  }

  private static Finalist entrant(Climber climber) {
    return new Finalist(
        climber.candidate, Search.rounded(SAFE_SHARE * climber.odds.heldWith(SURELY)));
  }

  private interface Turn {
    void of(Climber climber) throws IOException, InterruptedException;
  }

  /** Gives each a trial while there is time, then sorts them: the best first, the untried last. */
  private void round(List<Climber> climbers, Turn turn) throws IOException, InterruptedException {
    for (Climber climber : climbers) {
      if (isOver()) {
        break;
      }
      turn.of(climber);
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
   * Where the highest rate lies that a setting holds, as far as its trials tell. A short trial errs
   * now and then, so that none is taken for the truth: each shifts the odds, and the next is made
   * where the rest is as likely above as below (Horstein 1963, Waeber et al. 2013: probabilistic
   * bisection). For one thread.
   */
  private static final class RateOdds {
    private static final double STEP = 1.02;

    private final double lowest;
    private final double[] odds; // of each step above the lowest rate: that it is the highest held

    /** Before any trial: anywhere between those rates, each factor being as likely. */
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
