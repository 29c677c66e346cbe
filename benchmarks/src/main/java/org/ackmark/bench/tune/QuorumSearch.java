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
 * Tunes several quorums. It first verifies the likeliest setting of each, so that each gets a
 * verdict, and gives the remaining time to a {@link Tuner} for the best. Not thread-safe; single
 * use.
 */
final class QuorumSearch {
  private final Candidates candidates;
  private final Requirement requirement;
  private final TimedTrials trials;
  private final Tuner.LossJudge losses;
  private final Map<Candidates, VerifiedSetting> verdicts = new LinkedHashMap<>();

  QuorumSearch(Candidates candidates, TimedTrials trials, Tuner.LossJudge losses) {
    this.candidates = candidates;
    this.requirement = candidates.space().requirement();
    this.trials = trials;
    this.losses = losses;
  }

  /** Returns the best setting of each quorum that has one to try. */
  List<VerifiedSetting> verdicts() {
    return List.copyOf(verdicts.values());
  }

  /** Blocks until the search has ended, and reports the first verdict of each quorum on the way. */
  TuningResult tune(Consumer<VerifiedSetting> progress) throws IOException, InterruptedException {
    Collection<Candidates> quorums = candidates.byQuorum();
    List<Candidate> firsts = quorums.stream().map(Candidates::likeliest).toList();
    Map<Candidate, String> broken = losses.broken(firsts).orElse(Map.of());
    for (Candidates quorum : quorums) {
      int later = quorums.size() - verdicts.size() - 1;
      long reservedNs = trials.leftNs() / (later + 1) * later;
      verdicts.put(
          quorum, verified(quorum.likeliest(), broken.get(quorum.likeliest()), reservedNs));
      progress.accept(verdicts.get(quorum));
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
   * Of the quorums that meet the objective, the one that lets most machines fail; else the nearest.
   */
  private Candidates best() {
    Comparator<VerifiedSetting> order =
        Comparator.comparing(VerifiedSetting::outcome)
            .thenComparingInt(
                it -> it.outcome() == Objective.Outcome.MET ? -mayFail(it.candidate().log()) : 0)
            .thenComparingLong(it -> -it.finalist().ratePerSecond())
            .thenComparingLong(VerifiedSetting::p99Ns);
    return Collections.min(verdicts.keySet(), Comparator.comparing(verdicts::get, order));
  }

  /** Counts the machines that may stay down. What a reboot may lose is part of the requirement. */
  private static int mayFail(LogSpec log) {
    return Replication.mayFail(log.replicas(), log.replication().orElseThrow().quorum().w(), true);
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

  private TuningResult unrefined(Candidates quorum) {
    VerifiedSetting best = verdicts.get(quorum);
    List<RuledOut> others = new ArrayList<>();
    quorum.tried().stream()
        .filter(it -> !it.equals(best.candidate()))
        .forEach(it -> others.add(RuledOut.untried(it, "not verified within the time limit")));
    others.addAll(quorum.ruledOut());
    return new TuningResult(
        best,
        Optional.empty(),
        others,
        Optional.empty(),
        OptionalLong.empty(),
        new TrialTable(quorum.space()));
  }
}
