package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.Objective;
import org.ackmark.results.Replication;

/**
 * Tunes several quorums, or several numbers of shards. It first verifies the likeliest setting of
 * each, so that each gets a verdict, and gives the remaining time to a {@link Tuner} for the best.
 * Not thread-safe; single use.
 */
final class AlternativeSearch {
  private final Candidates candidates;
  private final Requirement requirement;
  private final TimedTrials trials;
  private final Tuner.LossJudge losses;
  private final Map<Candidates, VerifiedSetting> verdicts = new LinkedHashMap<>();

  AlternativeSearch(Candidates candidates, TimedTrials trials, Tuner.LossJudge losses) {
    this.candidates = candidates;
    this.requirement = candidates.space().requirement();
    this.trials = trials;
    this.losses = losses;
  }

  /** Returns the best setting of each alternative that has one to try. */
  List<VerifiedSetting> verdicts() {
    return List.copyOf(verdicts.values());
  }

  /**
   * Blocks until the search has ended, and reports the first verdict of each alternative on the
   * way.
   */
  TuningResult tune(Consumer<VerifiedSetting> progress) throws IOException, InterruptedException {
    Collection<Candidates> alternatives = candidates.byAlternative();
    List<Candidate> firsts = alternatives.stream().map(Candidates::likeliest).toList();
    Map<Candidate, String> broken = losses.broken(firsts).orElse(Map.of());
    for (Candidates alternative : alternatives) {
      int later = alternatives.size() - verdicts.size() - 1;
      long reservedNs = trials.leftNs() / (later + 1) * later;
      verdicts.put(
          alternative,
          verified(alternative.likeliest(), broken.get(alternative.likeliest()), reservedNs));
      progress.accept(verdicts.get(alternative));
    }
    Candidates chosen = best();
    if (trials.allowsSearch(verdicts.get(chosen).finalist().ratePerSecond())) {
      // The judge keeps only the tests of its last call, and each verdict needs one.
      TuningResult refined =
          new Tuner(
                  chosen,
                  trials,
                  finalists ->
                      losses.broken(
                          Stream.concat(firsts.stream(), finalists.stream()).distinct().toList()))
              .tune();
      if (replaces(refined, verdicts.get(chosen))) {
        verdicts.put(chosen, refined.best());
        if (best().equals(chosen)) {
          return refined;
        }
      }
    }
    return unrefined(best());
  }

  private VerifiedSetting verified(Candidate candidate, String broken, long reservedNs)
      throws IOException, InterruptedException {
    OptionalLong rate = requirement.ratePerSecond();
    Finalist finalist =
        rate.isPresent()
            ? new Finalist(candidate, rate.getAsLong())
            : new RisingSearch(trials, requirement.slo().orElseThrow(), candidates.syncNs())
                .alone(candidate);
    if (broken != null) {
      return new VerifiedSetting(
          finalist, requirement.slo(), List.of(), List.of(), List.of(), broken);
    }
    VerifiedSetting first = verified(finalist, reservedNs);
    HighestRate rates = new HighestRate(first, List.of(first));
    boolean going = rate.isEmpty();
    while (going
        && trials.verificationLoads(finalist.ratePerSecond(), reservedNs)
            >= TimeBudget.MIN_BLOCKS) {
      going = rates.step(next -> verified(next, reservedNs));
    }
    return rates.found();
  }

  private VerifiedSetting verified(Finalist finalist, long reservedNs)
      throws IOException, InterruptedException {
    return new Verification(trials, requirement.slo(), List.of(finalist), reservedNs)
        .run()
        .getFirst();
  }

  /**
   * Of those that meet the objective, the one that lets most machines fail, and at equal rates the
   * one with the fewest shards; else the nearest.
   */
  private Candidates best() {
    Comparator<VerifiedSetting> order =
        Comparator.comparing(VerifiedSetting::outcome)
            .thenComparingInt(
                it -> it.outcome() == Objective.Outcome.MET ? -mayFail(it.candidate().log()) : 0)
            .thenComparingLong(it -> -it.finalist().ratePerSecond())
            .thenComparingInt(
                it -> it.outcome() == Objective.Outcome.MET ? it.candidate().log().shards() : 0)
            .thenComparingLong(VerifiedSetting::p99Ns);
    return Collections.min(verdicts.keySet(), Comparator.comparing(verdicts::get, order));
  }

  /** Counts the machines that may stay down. What a reboot may lose is part of the requirement. */
  private static int mayFail(LogSpec log) {
    return log.replication()
        .map(on -> Replication.mayFail(log.replicas(), on.quorum().w(), true))
        .orElse(0);
  }

  /**
   * A second test of the same setting counts even if it is worse, so that no lucky result is
   * picked.
   */
  private static boolean replaces(TuningResult refined, VerifiedSetting first) {
    int order = refined.outcome().compareTo(first.outcome());
    boolean asGood =
        order < 0
            || (order == 0
                && refined.best().finalist().ratePerSecond() >= first.finalist().ratePerSecond());
    return (asGood && isComplete(refined.best()))
        || Stream.concat(Stream.of(refined.best()), refined.runnerUp().stream())
            .anyMatch(it ->
                it.finalist().equals(first.finalist())
                    && isComplete(it)
                    && it.outcome() != first.outcome());
  }

  private static boolean isComplete(VerifiedSetting setting) {
    return setting.blocks().size() >= TimeBudget.MIN_BLOCKS || setting.isBroken();
  }

  private TuningResult unrefined(Candidates alternative) {
    VerifiedSetting best = verdicts.get(alternative);
    List<RuledOut> others = new ArrayList<>();
    alternative.tried().stream()
        .filter(it -> !it.equals(best.candidate()))
        .forEach(it -> others.add(RuledOut.untried(it, "not verified within the time limit")));
    others.addAll(alternative.ruledOut());
    return new TuningResult(
        best,
        Optional.empty(),
        others,
        Optional.empty(),
        OptionalLong.empty(),
        new TrialTable(alternative.space()));
  }
}
