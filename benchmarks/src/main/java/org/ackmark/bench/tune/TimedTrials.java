package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.ackmark.bench.measure.WarmUp;
import org.ackmark.bench.measure.WarmWorkers;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Quartiles;
import org.ackmark.wal.WalOptions;

/**
 * Enforces the time limit of {@code ackmark tune}. It uses the durations of recent load tests to
 * predict whether there is time for another test, and interrupts any work that runs past the limit.
 * Not thread-safe.
 */
final class TimedTrials implements SettingTrials {
  /** Loads of the verification also read their histograms, and may create new files. */
  private static final double VERIFICATION_FACTOR = 1.15;

  /** The search leaves up to this share of the budget for blocks beyond the minimum. */
  private static final double SPARE_SHARE = 0.12;

  /** The search gets about this share of added time, because windows and spare time grow too. */
  private static final double SEARCH_SHARE = 0.7;

  /** The speed of a machine changes, so only the latest loads predict the next. */
  private static final int RECENT_LOADS = 5;

  /** A search for a mere improvement spends at most a tenth of the budget on one warm-up. */
  private static final int BUDGET_PER_WARM_UP = 10;

  private final SettingTrials trials;
  private final TimeBudget budget;
  private final LongSupplier elapsedNs;
  private final List<Long> warmOverheadsNs = new ArrayList<>();
  private final List<Long> coldOverheadsNs = new ArrayList<>(); // of the first loads of JVMs
  private final List<Long> blockOverheadsNs = new ArrayList<>(); // of the verification
  private final Set<List<Object>> warmCode = new HashSet<>();
  private int alternatives = 1;
  private List<Object> firstCode = List.of(); // of the first setting in the present search
  private long shareEndsNs = Long.MAX_VALUE; // of the search, by elapsedNs

  /** Creates trials for a command that has run for {@code elapsedNs}. */
  TimedTrials(SettingTrials trials, TimeBudget budget, LongSupplier elapsedNs) {
    this.trials = trials;
    this.budget = budget;
    this.elapsedNs = elapsedNs;
  }

  @Override
  public LoadTestResult load(Candidate candidate, long ratePerSecond, Stage stage)
      throws IOException, InterruptedException {
    long startNs = elapsedNs.getAsLong();
    LoadTestResult load =
        inTime(() -> trials.load(candidate, ratePerSecond, stage))
            .orElseGet(() -> LoadTestResult.stopped(ratePerSecond));
    long overheadNs = elapsedNs.getAsLong() - startNs - budget.windowNs(stage, ratePerSecond);
    if (overheadNs > 0) { // a resumed run reads its earlier loads in no time
      boolean cold = warmCode.add(code(candidate));
      (cold ? coldOverheadsNs : warmOverheadsNs).add(overheadNs);
      if (stage == Stage.VERIFICATION) {
        blockOverheadsNs.add(overheadNs);
      }
    }
    return load;
  }

  /** Returns what settings have in common if a load of one compiles the code of the other. */
  private static List<Object> code(Candidate candidate) {
    LogSpec log = candidate.log();
    return List.of(
        WarmWorkers.key(log), log.options().map(WalOptions::variant), log.replicas() > 1);
  }

  /** Returns the time that replicas need to warm up for a setting; 0 if they have, or are none. */
  private long warmUpNs(Candidate candidate) {
    return candidate.log().replication().isEmpty() || warmCode.contains(code(candidate))
        ? 0
        : WarmUp.AUTO.expectedNs(candidate.log(), true);
  }

  private long warmUpsNs(Collection<Candidate> candidates) {
    return Groups.by(List.copyOf(candidates), TimedTrials::code).values().stream()
        .mapToLong(alike -> warmUpNs(alike.getFirst()))
        .sum();
  }

  @Override
  public void renew() throws IOException {
    trials.renew();
    if (budget.renews()) {
      warmCode.clear();
    }
  }

  @Override
  public long capacityPerSecond(Candidate candidate) throws IOException, InterruptedException {
    return inTime(() -> trials.capacityPerSecond(candidate)).orElse(0L);
  }

  @Override
  public List<LoadTestResult> judged(List<LoadTestResult> loads) {
    return trials.judged(loads);
  }

  /** Runs work, and returns its result; empty if it was stopped at the end of the budget. */
  <T> Optional<T> inTime(Deadline.Work<T> work) throws IOException, InterruptedException {
    return Deadline.within(leftNs() + zonesNs(), work);
  }

  /**
   * Like {@link #inTime}, for the last work: it may use the time of {@link
   * TimeBudget#comparisonNs}.
   */
  <T> Optional<T> atLast(Deadline.Work<T> work) throws IOException, InterruptedException {
    return Deadline.within(leftNs() + zonesNs() + budget.comparisonNs(), work);
  }

  /** Returns the time until the verification should have ended; negative after that. */
  long leftNs() {
    return budget.budgetNs()
        - elapsedNs.getAsLong()
        - scaledNs(TimeBudget.END_NS)
        - zonesNs()
        - budget.comparisonNs();
  }

  /** Returns the time that is kept for {@link ZoneLoads}, beyond {@link #leftNs}. */
  long zonesNs() {
    return budget.zonesNs();
  }

  /** Returns a planned time, stretched as much as the loads are slower than planned. */
  private long scaledNs(long plannedNs) {
    return (long) (plannedNs * Math.max(1, (double) overheadNs() / budget.overheadNs()));
  }

  /**
   * Divides the search's remaining time among quorums or numbers of shards, and lets the search use
   * the share of the first.
   *
   * @param all the number of alternatives, each of which must be verified
   * @param unsearched the first setting of each one that has not been searched
   */
  void shareSearch(int all, List<Candidate> unsearched) {
    alternatives = all;
    firstCode = code(unsearched.getFirst());
    shareEndsNs = Long.MAX_VALUE;
    if (unsearched.size() > 1) {
      long shareNs = Math.max(0, searchLeftNs() - warmUpsNs(unsearched)) / unsearched.size();
      shareEndsNs = elapsedNs.getAsLong() + shareNs + warmUpNs(unsearched.getFirst());
    }
  }

  /** Returns the time to keep for verifying so many more alternatives. */
  long reserveNs(int later) {
    return budget.requirement().ratePerSecond().isPresent()
        ? later * (TimeBudget.MIN_BLOCKS + 1L) * (blockOverheadNs() + budget.blockWindowNs())
        : leftNs() / (later + 1) * later;
  }

  /** Returns whether a setting is worth its warm-up even if another meets the objective. */
  boolean warmsUpCheaply(Candidate candidate) {
    return BUDGET_PER_WARM_UP * warmUpNs(candidate) <= budget.budgetNs();
  }

  /** Returns whether another trial of the search leaves enough time for the verification. */
  boolean allowsSearch(Candidate candidate, long ratePerSecond) {
    // The first setting must be warmed up anyway. Another variant also needs time for its search.
    long warmUpNs = code(candidate).equals(firstCode) ? 0 : 2 * warmUpNs(candidate);
    return searchLeftNs() >= loadNs(Stage.SEARCH, ratePerSecond) + warmUpNs;
  }

  /** Returns the time that is not reserved for the verification, or for other searches. */
  long searchLeftNs() {
    long loadNs = blockOverheadNs() + budget.blockWindowNs();
    long spareNs = TimeBudget.MIN_BLOCKS * loadNs;
    if (budget.requirement().ratePerSecond().isPresent()) { // else it verifies a second rate
      spareNs = Math.min(spareNs, (long) (SPARE_SHARE * budget.budgetNs())) / alternatives;
    }
    int finalists = alternatives > 1 ? alternatives : budget.reservedFinalists();
    long minNs = loadNs * TimeBudget.MIN_BLOCKS * finalists;
    long crashesNs = scaledNs(TimeBudget.LOSSES_NS) * Math.ceilDiv(finalists, TimeBudget.FINALISTS);
    return Math.min(leftNs() - crashesNs - minNs - spareNs, shareEndsNs - elapsedNs.getAsLong());
  }

  /** Returns a budget in minutes with which the search could try these, after so many trials. */
  long minutesFor(int firstTrials, Collection<Candidate> untried, long ratePerSecond) {
    long missingNs =
        (firstTrials + untried.size()) * loadNs(Stage.SEARCH, ratePerSecond)
            + 2 * warmUpsNs(untried)
            - searchLeftNs();
    long neededNs = budget.budgetNs() + (long) (missingNs / SEARCH_SHARE);
    long cheapNs = BUDGET_PER_WARM_UP * untried.stream().mapToLong(this::warmUpNs).max().orElse(0);
    return Math.ceilDiv(Math.max(neededNs, cheapNs), TimeUnit.MINUTES.toNanos(1));
  }

  /** Returns how many loads of the verification fit after other work of {@code firstNs}. */
  long verificationLoads(long ratePerSecond, long firstNs) {
    return Math.max(0, leftNs() - firstNs) / loadNs(Stage.VERIFICATION, ratePerSecond);
  }

  long loadNs(Stage stage, long ratePerSecond) {
    return (stage == Stage.VERIFICATION ? blockOverheadNs() : overheadNs())
        + budget.windowNs(stage, ratePerSecond);
  }

  /** Returns the time beside the window of a load in a warm JVM. */
  private long overheadNs() {
    long firstNs =
        coldOverheadsNs.isEmpty() || budget.requirement().replicas().isPresent()
            ? 0
            : coldOverheadsNs.getLast() / 3;
    return recentNs(warmOverheadsNs, Math.max(budget.overheadNs(), firstNs));
  }

  /** If each block has fresh JVMs, two finalists of one variant share theirs. */
  private long blockOverheadNs() {
    int loads = blockOverheadsNs.size();
    if (loads >= TimeBudget.FINALISTS) {
      return blockOverheadsNs.stream().skip(loads - TimeBudget.FINALISTS).reduce(0L, Long::sum)
          / TimeBudget.FINALISTS;
    }
    long firstNs = budget.renews() ? recentNs(coldOverheadsNs, overheadNs()) : overheadNs();
    return (long) (VERIFICATION_FACTOR * (firstNs + overheadNs()) / 2);
  }

  private static long recentNs(List<Long> timesNs, long otherwiseNs) {
    double[] recent =
        timesNs.reversed().stream().limit(RECENT_LOADS).mapToDouble(Long::doubleValue).toArray();
    return recent.length == 0 ? otherwiseNs : (long) Quartiles.of(recent).median();
  }
}
