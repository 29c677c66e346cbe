package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.tune.SettingTrials.Stage;

/**
 * Finds a log configuration that meets the user's requirement, on one quorum or number of shards.
 * It searches with short load tests, and then verifies the two best configurations with further
 * tests. It accesses logs, the disk and the clock only through {@link TimedTrials}. Not
 * thread-safe; single use.
 */
final class Tuner {
  private final Requirement requirement;
  private final Candidates candidates;
  private final TimedTrials trials;
  private final TrialTable table;
  private final List<RuledOut> ruledOut = new ArrayList<>();
  private final List<Finalist> finalists = new ArrayList<>(); // the best first
  private KnobSearch unrefined; // null unless the search has left its last step

  Tuner(Candidates candidates, TimedTrials trials) {
    this.requirement = candidates.space().requirement();
    this.candidates = candidates;
    this.trials = trials;
    this.table = new TrialTable(candidates.space());
  }

  /** Finds settings that break their guarantee. */
  @FunctionalInterface
  interface LossJudge {
    /** Returns those settings, each with what it lost; empty if the time ran out. May block. */
    Optional<Map<Candidate, String>> broken(List<Candidate> candidates)
        throws IOException, InterruptedException;
  }

  /**
   * Returns the setting with which its search begins.
   *
   * @param helped the best setting of another quorum or number of shards
   */
  Candidate start(Optional<Candidate> helped) {
    return helped.map(candidates::like).orElseGet(candidates::likeliest);
  }

  /** Chooses the finalists by short load tests; blocks meanwhile. */
  void search(Optional<Candidate> helped) throws IOException, InterruptedException {
    finalists.addAll(
        requirement.ratePerSecond().isPresent() ? atGivenRate(helped) : atHighestRate());
    ruledOut.addAll(candidates.ruledOut());
  }

  /** Takes the last step of the search, and returns true, if that has left it; blocks meanwhile. */
  boolean refine() throws IOException, InterruptedException {
    if (unrefined == null) {
      return false;
    }
    unrefined.refine();
    ruledOut.clear();
    finalists.clear();
    finalists.addAll(unrefined.finalists(candidates, ruledOut));
    ruledOut.addAll(candidates.ruledOut());
    unrefined = null;
    return true;
  }

  /** Returns the best setting of the search, like the next three methods only after it. */
  Finalist leader() {
    return finalists.getFirst();
  }

  List<Candidate> finalists() {
    return finalists.stream().map(Finalist::candidate).toList();
  }

  /** Returns whether the best setting met the objective in a short load test, or had none. */
  boolean isPromising() {
    return isPromising(leader().candidate());
  }

  private boolean isPromising(Candidate candidate) {
    List<LoadTestResult> loads = table.of(candidate);
    return loads.isEmpty() || loads.stream().anyMatch(it -> !it.misses(requirement.bounds()));
  }

  void dropRunnerUp() {
    while (finalists.size() > 1) {
      Candidate last = finalists.removeLast().candidate();
      ruledOut.addFirst(table.of(last).isEmpty() ? unverified(last) : table.ruledOut(last));
    }
  }

  private static RuledOut unverified(Candidate candidate) {
    return RuledOut.untried(candidate, "not verified within the time limit");
  }

  /** Crashes and verifies the finalists, and leaves {@code reservedNs}; blocks meanwhile. */
  TuningResult verify(LossJudge losses, long reservedNs) throws IOException, InterruptedException {
    boolean rateIsGiven = requirement.ratePerSecond().isPresent();
    long ratePerSecond = leader().ratePerSecond();
    Optional<Map<Candidate, String>> broken = crashTest(losses);
    Optional<TuningResult.Looser> looser = looser(ratePerSecond);
    List<VerifiedSetting> verified =
        broken.isPresent()
            ? verified(broken.get(), reservedNs, rateIsGiven ? reservedNs : halfOfRest(reservedNs))
            : finalists.stream().map(each -> unverified(each, null)).toList();
    VerifiedSetting best = best(verified, this::isPromising);
    Optional<VerifiedSetting> other =
        verified.stream().filter(each -> !each.equals(best)).findFirst();
    HighestRate rates = new HighestRate(best, verified);
    boolean going = !rateIsGiven && broken.isPresent();
    while (going && trials.verificationLoads(ratePerSecond, reservedNs) >= TimeBudget.MIN_BLOCKS) {
      going = rates.step(next -> verifiedAlone(next, reservedNs));
    }
    return new TuningResult(rates.found(), other, ruledOut, looser, rates.unverifiedRate(), table);
  }

  /**
   * The fastest settings of a third-party log may owe that to a broken promise, so the next ones
   * move up until one is sound.
   */
  private Optional<Map<Candidate, String>> crashTest(LossJudge losses)
      throws IOException, InterruptedException {
    List<Candidate> tested = new ArrayList<>(finalists());
    while (true) {
      Optional<Map<Candidate, String>> broken = losses.broken(tested);
      Optional<RuledOut> next =
          ruledOut.stream()
              .filter(it -> !tested.contains(it.candidate()) && !candidates.ruledOut().contains(it))
              .findFirst();
      Candidate last = tested.getLast();
      if (broken.isEmpty()
          || !broken.get().keySet().containsAll(tested)
          || !last.isForeign()
          || next.isEmpty()) {
        return broken;
      }
      ruledOut.remove(next.get());
      ruledOut.add(RuledOut.untried(last, broken.get().get(last)));
      finalists.add(new Finalist(next.get().candidate(), finalists.removeLast().ratePerSecond()));
      tested.add(next.get().candidate());
    }
  }

  private List<Finalist> atGivenRate(Optional<Candidate> helped)
      throws IOException, InterruptedException {
    long ratePerSecond = requirement.ratePerSecond().orElseThrow();
    KnobSearch search = new KnobSearch(candidates.space(), trials, table, ratePerSecond);
    unrefined = search.explore(candidates, start(helped)) ? search : null;
    return search.finalists(candidates, ruledOut);
  }

  /** Raises the rates of all settings, then refines the winner's knobs at the rate it reached. */
  private List<Finalist> atHighestRate() throws IOException, InterruptedException {
    List<Finalist> raced =
        new RisingSearch(trials, requirement.slo().orElseThrow(), candidates.syncNs())
            .among(candidates.withCoarseKnobs(), ruledOut);
    Finalist winner = raced.getFirst();
    Candidate refined =
        new KnobSearch(candidates.space(), trials, table, winner.ratePerSecond())
            .around(winner.candidate());
    if (refined.equals(winner.candidate())) {
      return raced;
    }
    raced.stream()
        .skip(1)
        .forEach(each -> ruledOut.add(RuledOut.untried(each.candidate(), "reached a lower rate")));
    ruledOut.removeIf(out -> out.candidate().equals(refined));
    return List.of(new Finalist(refined, winner.ratePerSecond()), winner);
  }

  /** On a slow machine, one verified setting is worth more than two with too few blocks. */
  private List<Finalist> affordable(List<Finalist> intact, long reservedNs) {
    long loads = trials.verificationLoads(intact.getFirst().ratePerSecond(), reservedNs);
    if (loads >= (long) TimeBudget.MIN_BLOCKS * intact.size()) {
      return intact;
    }
    intact.stream().skip(1).forEach(each -> ruledOut.addFirst(unverified(each.candidate())));
    return List.of(intact.getFirst());
  }

  private Optional<TuningResult.Looser> looser(long ratePerSecond)
      throws IOException, InterruptedException {
    long firstNs = trials.loadNs(Stage.SEARCH, ratePerSecond);
    long loads = trials.verificationLoads(ratePerSecond, firstNs);
    if (candidates.looser().isEmpty() || loads <= (long) TimeBudget.MIN_BLOCKS * finalists.size()) {
      return Optional.empty();
    }
    Candidate candidate = candidates.looser().get();
    return Optional.of(
        new TuningResult.Looser(candidate, trials.load(candidate, ratePerSecond, Stage.SEARCH)));
  }

  /** A runner-up must leave {@code reservedNs}, and blocks beyond the minimum {@code keptNs}. */
  private List<VerifiedSetting> verified(
      Map<Candidate, String> broken, long reservedNs, long keptNs)
      throws IOException, InterruptedException {
    List<VerifiedSetting> verified = new ArrayList<>();
    List<Finalist> intact = new ArrayList<>();
    for (Finalist each : finalists) {
      if (broken.containsKey(each.candidate())) {
        verified.add(unverified(each, broken.get(each.candidate())));
      } else {
        intact.add(each);
      }
    }
    if (!intact.isEmpty()) {
      verified.addAll(verification(affordable(intact, reservedNs), keptNs).run());
    }
    return verified;
  }

  private VerifiedSetting unverified(Finalist finalist, String brokenPromise) {
    return new VerifiedSetting(
        finalist, requirement.bounds(), List.of(), List.of(), List.of(), List.of(), brokenPromise);
  }

  /** Verifies one more rate, and leaves half of the time for further ones. */
  private VerifiedSetting verifiedAlone(Finalist finalist, long reservedNs)
      throws IOException, InterruptedException {
    return verification(List.of(finalist), halfOfRest(reservedNs)).run().getFirst();
  }

  private Verification verification(List<Finalist> settings, long keptNs) {
    return new Verification(trials, requirement.bounds(), settings, table::of, keptNs);
  }

  private long halfOfRest(long reservedNs) {
    return (trials.leftNs() + reservedNs) / 2;
  }

  /** Takes the best outcome, then the highest rate, then the lowest p99, then the defaults. */
  static VerifiedSetting best(List<VerifiedSetting> verified, Predicate<Candidate> promising) {
    Comparator<VerifiedSetting> standing =
        Comparator.comparing(VerifiedSetting::outcome)
            .thenComparingDouble(each -> -each.finalist().ratePerSecond());
    // A rival that was dropped after failing must not leave the verdict on the favourite open.
    boolean judged = verified.stream().anyMatch(it -> it.blocks().size() >= TimeBudget.MIN_BLOCKS);
    List<VerifiedSetting> rivals =
        verified.stream()
            .filter(it -> !(judged && it.failedEarly(promising.test(it.candidate()))))
            .toList();
    VerifiedSetting first =
        rivals.stream().min(standing.thenComparingLong(VerifiedSetting::p99Ns)).orElseThrow();
    return rivals.stream()
        .filter(each -> each.outcome() == first.outcome())
        .filter(each -> each.isAsFastAs(first))
        .min(
            Comparator.comparingInt((VerifiedSetting each) -> each.candidate().changes())
                .thenComparingLong(VerifiedSetting::p99Ns))
        .orElseThrow();
  }
}
