package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Replication;

/**
 * Tunes one or several quorums, or numbers of shards. It first searches the settings of each,
 * beginning with what helped the one before, and then verifies the best setting of each. Not
 * thread-safe; single use.
 */
final class AlternativeSearch {
  private final TimedTrials trials;
  private final Tuner.LossJudge losses;
  private final List<Tuner> tuners;
  private final Map<Tuner, TuningResult> results = new LinkedHashMap<>();
  private List<Candidate> crashed = List.of();
  private Optional<Map<Candidate, String>> broken = Optional.empty();

  AlternativeSearch(Candidates candidates, TimedTrials trials, Tuner.LossJudge losses) {
    this.trials = trials;
    this.losses = losses;
    this.tuners = candidates.byAlternative().stream().map(it -> new Tuner(it, trials)).toList();
  }

  /** Returns the result of each alternative that has a setting to try. */
  List<TuningResult> results() {
    return tuners.stream().map(results::get).toList();
  }

  /** Blocks until all have a verdict, reports each on the way, and returns that of the best. */
  TuningResult tune(Consumer<TuningResult> progress) throws IOException, InterruptedException {
    search();
    // The likely recommendation comes first, because only it may get time for a runner-up.
    List<Tuner> order = new ArrayList<>(tuners);
    order.sort(
        Comparator.comparing((Tuner it) -> !it.isPromising())
            .thenComparingInt(it -> -mayFail(it.leader().candidate().log())));
    refineFirst(order);
    order.stream().skip(1).forEach(Tuner::dropRunnerUp);
    for (int i = 0; i < order.size(); i++) {
      long reservedNs = trials.reserveNs(order.size() - i - 1);
      TuningResult result = order.get(i).verify(this::broken, reservedNs);
      results.put(order.get(i), result);
      progress.accept(result);
    }
    return best();
  }

  private void search() throws IOException, InterruptedException {
    Optional<Candidate> helped = Optional.empty();
    for (int i = 0; i < tuners.size(); i++) {
      Optional<Candidate> model = helped;
      trials.shareSearch(
          tuners.size(), tuners.stream().skip(i).map(it -> it.start(model)).toList());
      tuners.get(i).search(helped);
      helped = Optional.of(tuners.get(i).leader().candidate());
    }
  }

  /** An alternative behind one that clearly meets the objective needs only a verdict. */
  private void refineFirst(List<Tuner> order) throws IOException, InterruptedException {
    for (Tuner each : order) {
      if (each.refine()) {
        return;
      }
    }
  }

  /** The judge keeps only the tests of its last call, and each verdict needs one. */
  private Optional<Map<Candidate, String>> broken(List<Candidate> finalists)
      throws IOException, InterruptedException {
    if (!crashed.containsAll(finalists)) {
      Stream<Candidate> all = tuners.stream().flatMap(it -> it.finalists().stream());
      crashed =
          Stream.of(crashed.stream(), finalists.stream(), all)
              .flatMap(it -> it)
              .distinct()
              .toList();
      broken = losses.broken(crashed);
    }
    return broken;
  }

  /**
   * Of those that meet the objective, the one that lets most machines fail, and at equal rates the
   * one with the fewest shards; else the nearest. How narrowly one passes plays no part, so a
   * stricter objective can only remove choices.
   */
  private TuningResult best() {
    Comparator<VerifiedSetting> order =
        Comparator.comparing(VerifiedSetting::outcome)
            .thenComparingInt(
                it -> it.outcome() == Outcome.MET ? -mayFail(it.candidate().log()) : 0)
            .thenComparingLong(it -> -it.finalist().ratePerSecond())
            .thenComparingInt(it -> it.outcome() == Outcome.MET ? it.candidate().log().shards() : 0)
            .thenComparingLong(VerifiedSetting::p99Ns);
    return results.values().stream()
        .min(Comparator.comparing(TuningResult::outcome).thenComparing(TuningResult::best, order))
        .orElseThrow();
  }

  /** Counts the machines that may stay down. What a reboot may lose is part of the requirement. */
  private static int mayFail(LogSpec log) {
    return log.replication()
        .map(on -> Replication.mayFail(log.replicas(), on.quorum().w(), true))
        .orElse(0);
  }
}
