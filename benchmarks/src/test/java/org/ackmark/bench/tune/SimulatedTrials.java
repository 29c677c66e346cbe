package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.LongPredicate;
import java.util.function.ToDoubleFunction;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.scenario.Scenario;
import org.ackmark.results.model.Latency;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;

/** A machine whose true response times are known, with noise on top, and its own clock. */
final class SimulatedTrials implements SettingTrials {
  private static final long UNKNOWN_NS = 50_000_000;

  private final Map<Variant, Long> trueP99Ns = new HashMap<>();
  private final Map<Variant, Long> capacity = new HashMap<>();
  private final Map<Variant, Long> luckyP99Ns = new HashMap<>();
  private final Random random;
  private final double noise;
  private LongPredicate disturbs = _ -> false;

  /** The variant of each trial of the verification, in order. */
  final List<Variant> verified = new ArrayList<>();

  /** The rate of each load, in order. */
  final List<Long> rates = new ArrayList<>();

  private final Map<Variant, Long> maxRate = new HashMap<>();

  /** The number of loads. */
  int loads;

  /** The setting of each load, in order. */
  final List<WalOptions> loaded = new ArrayList<>();

  /** The setting of each load of the search, in order. */
  final List<Candidate> searched = new ArrayList<>();

  /** The load of the search, counted from 1, that a stall of the machine disturbs. */
  int stalledTrial;

  long elapsedNs = 4_000_000_000L; // the start of the JVM, and the doctor
  int stoppedLoads;

  /** What each follower adds to the p99. */
  long followerNs;

  private final Set<Integer> hiccups = new HashSet<>();
  private ToDoubleFunction<WalOptions> model; // null for the times that log() has set
  private ToDoubleFunction<WalOptions> median; // null for half of the p99
  private IntFunction<LoadTestResult> given; // null if the verification is simulated, too
  private double stallChance;
  private double stallFactor;
  private long overheadNs = 2_500_000_000L;
  private TimeBudget budget;

  SimulatedTrials(long seed, double noise) {
    this.random = new Random(new SplittableRandom(seed).nextLong());
    this.noise = noise;
  }

  SimulatedTrials log(Variant variant, long p99Ns) {
    trueP99Ns.put(variant, p99Ns);
    return this;
  }

  /** Sets the true p99 of every setting. */
  SimulatedTrials model(ToDoubleFunction<WalOptions> p99Ns) {
    model = p99Ns;
    return this;
  }

  SimulatedTrials median(ToDoubleFunction<WalOptions> p50Ns) {
    median = p50Ns;
    return this;
  }

  /** Lets that share of the loads have a p99 that is longer by a factor. */
  SimulatedTrials stalls(double chance, double factor) {
    stallChance = chance;
    stallFactor = factor;
    return this;
  }

  /** Sets how long a load takes outside of its window, give or take a fifth. */
  SimulatedTrials overheadS(int seconds) {
    overheadNs = seconds * 1_000_000_000L;
    return this;
  }

  TimedTrials timed(Requirement requirement, long budgetNs) {
    budget = new TimeBudget(requirement, budgetNs, Scenario.PLAIN);
    return new TimedTrials(this, budget, () -> elapsedNs);
  }

  TuningResult tune(String requirement, Candidates.Facts facts, long budgetNs) {
    Candidates all =
        Candidates.of(Requirement.parse(requirement), facts, Optional.empty(), List.of());
    return tune(all, budgetNs, Map.of());
  }

  /** Runs a tuner on this machine, where crashes find those settings broken. */
  TuningResult tune(Candidates candidates, long budgetNs, Map<Candidate, String> broken) {
    TimedTrials timed = timed(candidates.space().requirement(), budgetNs);
    Tuner.LossJudge judge = _ -> Optional.of(broken).filter(_ -> spend(TimeBudget.LOSSES_NS));
    try {
      return new AlternativeSearch(candidates, timed, judge).tune(_ -> {});
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Advances the clock. Returns false if the work is stopped at the end of the budget. */
  private boolean spend(long ns) {
    long endNs = budget.budgetNs() - TimeBudget.END_NS;
    boolean inTime = elapsedNs + ns <= endNs;
    elapsedNs = Math.min(elapsedNs + ns, endNs);
    return inTime;
  }

  static LoadTestResult held(long p99Ns) {
    return new LoadTestResult(0, 20_000, response(p99Ns / 2, p99Ns), null, false);
  }

  /** Sets the p99 that a log shows in short trials only. */
  SimulatedTrials lucky(Variant variant, long p99Ns) {
    luckyP99Ns.put(variant, p99Ns);
    return this;
  }

  /** Sets the rate above which a log's response times explode. */
  SimulatedTrials capacity(Variant variant, long perSecond) {
    capacity.put(variant, perSecond);
    return this;
  }

  /** Makes that load, counted from 1, miss its rate. */
  SimulatedTrials hiccup(int load) {
    hiccups.add(load);
    return this;
  }

  /** Returns the highest rate with which a log was loaded; 0 for none. */
  long maxRate(Variant variant) {
    return maxRate.getOrDefault(variant, 0L);
  }

  /** Sets the result of each load of the verification, counted from 0. */
  SimulatedTrials verifying(IntFunction<LoadTestResult> results) {
    given = results;
    return this;
  }

  /** Marks loads of the verification, counted from 0, as disturbed. */
  SimulatedTrials disturbed(LongPredicate which) {
    disturbs = which;
    return this;
  }

  @Override
  public LoadTestResult load(Candidate candidate, long ratePerSecond, Stage stage) {
    long setupNs = (long) (overheadNs * (0.8 + 0.4 * random.nextDouble()));
    if (!spend(setupNs + budget.windowNs(stage, ratePerSecond))) {
      stoppedLoads++;
      return LoadTestResult.stopped(ratePerSecond);
    }
    loads++;
    if (candidate.isForeign()) { // its name is its p99
      return held(Long.parseLong(candidate.title()));
    }
    WalOptions options = candidate.options();
    loaded.add(options);
    rates.add(ratePerSecond);
    maxRate.merge(candidate.options().variant(), ratePerSecond, Math::max);
    Variant variant = candidate.options().variant();
    long ns =
        model != null
            ? Math.round(model.applyAsDouble(options))
            : trueP99Ns.getOrDefault(variant, UNKNOWN_NS) + options.groupDelayNs();
    ns += (candidate.log().replicas() - 1) * followerNs;
    boolean disturbed = false;
    if (stage == Stage.VERIFICATION) {
      disturbed = disturbs.test(verified.size());
      verified.add(variant);
      if (given != null) {
        return given.apply(verified.size() - 1);
      }
    } else {
      searched.add(candidate);
      ns = luckyP99Ns.getOrDefault(variant, ns);
      if (searched.size() == stalledTrial) {
        return new LoadTestResult(loads, ratePerSecond, response(ns / 2, 100 * ns), null, true);
      }
    }
    long held = capacityPerSecond(candidate);
    long p99Ns = Math.round(ns * Math.exp(noise * random.nextGaussian()));
    long p50Ns = median == null ? p99Ns / 2 : Math.round(median.applyAsDouble(options));
    if (random.nextDouble() < stallChance) {
      p99Ns = Math.round(stallFactor * p99Ns);
    }
    Latency response = response(p50Ns, p99Ns);
    // Merging is slow, and without stalls the worst block is near the merged percentile.
    LatencyHistogram times =
        stage == Stage.VERIFICATION && stallChance > 0 ? histogram(response) : null;
    return ratePerSecond > held || hiccups.contains(loads)
        ? new LoadTestResult(
            loads,
            ratePerSecond,
            response(500_000_000, 1_000_000_000),
            "missed its rate",
            disturbed)
        : new LoadTestResult(
            loads,
            ratePerSecond,
            response,
            null,
            disturbed,
            null,
            times,
            Optional.empty(),
            Optional.empty(),
            /* lagged= */ false);
  }

  private static LatencyHistogram histogram(Latency response) {
    LatencyHistogram times = new LatencyHistogram();
    times.record(response.p90Ns(), 9_000);
    times.record(response.p95Ns(), 500);
    for (int i = 1; i <= 10; i++) { // evenly between the percentiles
      times.record(response.p95Ns() + (response.p99Ns() - response.p95Ns()) * i / 10, 40);
      times.record(response.p99Ns() + (response.p999Ns() - response.p99Ns()) * i / 10, 9);
    }
    times.record(response.maxNs(), 10);
    return times;
  }

  private static Latency response(long p50Ns, long p99Ns) {
    long p95Ns = (p50Ns + p99Ns) / 2;
    return new Latency(p50Ns, p50Ns, p95Ns, p99Ns, 2 * p99Ns, 3 * p99Ns, null);
  }

  @Override
  public void renew() {}

  @Override
  public long capacityPerSecond(Candidate candidate) {
    return capacity.getOrDefault(candidate.options().variant(), 100_000L);
  }

  @Override
  public List<LoadTestResult> judged(List<LoadTestResult> loads) {
    return loads;
  }
}
