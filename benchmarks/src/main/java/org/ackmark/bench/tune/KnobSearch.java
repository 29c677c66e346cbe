package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.Slo;
import org.ackmark.results.stats.RatioFamily;
import org.ackmark.wal.Level;

/**
 * Searches for the log configuration with the lowest p99 latency at a fixed commit rate. Not
 * thread-safe; single use.
 *
 * <ol>
 *   <li>Tests the most promising log variant with parameter values that span several orders of
 *       magnitude. It begins with the values that helped elsewhere, if there are any.
 *   <li>Tries the other log variants with the best parameter values found so far.
 *   <li>Bisects the parameter ranges around the best configuration, and retests the top candidates,
 *       until results stop improving or time runs out. If that configuration clearly meets the
 *       objective, this step is left to the caller, who may prefer another quorum.
 * </ol>
 */
final class KnobSearch {
  /** A smaller gain is not worth another trial. */
  private static final double FLAT = Math.log(RatioFamily.TOLERANCE);

  /** The noise of one trial can put scores within this distance in the wrong order. */
  private static final double CLOSE = 0.25;

  /** No valley fits between two equal scores that are at most this many steps apart. */
  private static final int NARROW_STEPS = 3;

  /** Variants are compared after this many rounds, because a bad delay hides their differences. */
  private static final int FIRST_ROUNDS = 2;

  private static final int STALL_FACTOR = 10;
  private static final int MAX_TRIALS = 3;
  private static final int MAX_CONTENDERS = 3;
  private static final int MAX_IDLE_ROUNDS = 2;

  private final SearchSpace space;
  private final TimedTrials trials;
  private final TrialTable table;
  private final long ratePerSecond;
  private final Set<Candidate> untried = new LinkedHashSet<>();
  private final List<RuledOut> skipped = new ArrayList<>();
  private int rounds;

  KnobSearch(SearchSpace space, TimedTrials trials, TrialTable table, long ratePerSecond) {
    this.space = space;
    this.trials = trials;
    this.table = table;
    this.ratePerSecond = ratePerSecond;
  }

  /**
   * Searches the knobs and variants. Returns whether it has left {@link #refine} to the caller.
   *
   * @param start the setting to try first
   */
  boolean explore(Candidates candidates, Candidate start) throws IOException, InterruptedException {
    Candidate first = candidates.likeliest();
    untried.add(start);
    untried.addAll(candidates.tried());
    if (!tryOnce(start)) {
      space.knobs(start).forEach(knob -> space.coarse(start, knob).forEach(table::skip));
      return false;
    }
    for (Candidate named : candidates.tried()) {
      if (named.equals(first) || named.inUse() || named.isForeign()) {
        tryOnce(named);
      }
    }
    sweep(start, space.knobs(start));
    for (int i = 0; i < FIRST_ROUNDS; i++) {
      round(probes(leader()));
    }
    if (start.log().replicas() > 1 && !isClearlyMet()) {
      refine(); // another variant would first spend the time of many trials on its warm-up
    }
    untried.removeAll(table.tried());
    tryOthers(space.knobs(start));
    if (isClearlyMet()) {
      return true;
    }
    refine();
    return false;
  }

  /**
   * Returns whether each trial of the leader leaves the margin that a latency to plan for needs.
   */
  private boolean isClearlyMet() {
    double margin = BoundVerdict.CLEAR * BoundVerdict.CLEAR;
    return table.of(leader()).stream()
        .allMatch(trial ->
            trial.held()
                && space
                    .requirement()
                    .terms()
                    .allMatch(it -> it.allows(Math.round(margin * trial.ns(it.statistic())))));
  }

  /** Returns the finalists so far, the best first. Adds every other setting to {@code ruledOut}. */
  List<Finalist> finalists(Candidates candidates, List<RuledOut> ruledOut) {
    List<Candidate> order = new ArrayList<>(table.ranking());
    simplerRival(order)
        .ifPresent(rival -> Collections.rotate(order.subList(1, order.indexOf(rival) + 1), 1));
    order.addAll(untried);
    List<Candidate> finalists = order.subList(0, Math.min(order.size(), TimeBudget.FINALISTS));
    for (Candidate other : order.subList(finalists.size(), order.size())) {
      ruledOut.add(
          table.of(other).isEmpty()
              ? RuledOut.untried(other, noTime(candidates.likeliest()))
              : table.ruledOut(other));
    }
    ruledOut.addAll(skipped);
    return finalists.stream().map(each -> new Finalist(each, ratePerSecond)).toList();
  }

  /** Returns the best of the simpler settings that may be as fast as the leader. */
  private Optional<Candidate> simplerRival(List<Candidate> ranking) {
    return ranking.stream()
        .filter(it -> it.changes() < ranking.getFirst().changes() && !table.isErratic(it))
        .filter(it -> table.score(it) < table.score(ranking.getFirst()) + FLAT)
        .findFirst();
  }

  /** Says which budget would reach the untried settings, after the knobs of the first one. */
  private String noTime(Candidate first) {
    int ofKnobs =
        space.knobs(first).stream()
            .mapToInt(knob -> space.coarse(first, knob).size() + 2 * FIRST_ROUNDS)
            .sum();
    return "%s; testing it needs about --time %sm"
        .formatted(TimeBudget.NO_TIME, trials.minutesFor(ofKnobs, untried, ratePerSecond));
  }

  /** Refines the knobs of one setting, and returns the best; that one if there is no time. */
  Candidate around(Candidate start) throws IOException, InterruptedException {
    if (space.knobs(start).isEmpty() || !tryOnce(start)) {
      return start;
    }
    refine();
    return leader();
  }

  /** Sweeps one knob after the other, each from the best value of those before. */
  private void sweep(Candidate start, List<SearchKnob> knobs)
      throws IOException, InterruptedException {
    Candidate best = start;
    for (SearchKnob knob : knobs) {
      Candidate from = best;
      for (Candidate each : inOrder(from, knob)) {
        if (!canWin(each)) {
          continue;
        }
        if (!tryOnce(each)) {
          table.skip(each);
        } else if (isShorter(each, from)
            && table.score(each) > table.score(best) + TrialTable.FAILING) {
          break; // a still shorter delay syncs even more often
        } else if (table.score(each) < table.score(best) - FLAT) {
          best = each;
        }
      }
    }
  }

  /** Returns the values of a sweep. Delays below the present one come last, the longest first. */
  private List<Candidate> inOrder(Candidate from, SearchKnob knob) {
    List<Candidate> coarse = space.coarse(from, knob);
    return Stream.concat(
            coarse.stream().filter(it -> !isShorter(it, from)),
            coarse.reversed().stream().filter(it -> isShorter(it, from)))
        .toList();
  }

  private static boolean isShorter(Candidate candidate, Candidate than) {
    return candidate.options().groupDelayNs() < than.options().groupDelayNs();
  }

  /** Tries each untried setting with the leader's values, as far as there is time. */
  private void tryOthers(List<SearchKnob> swept) throws IOException, InterruptedException {
    Candidate model = leader();
    for (Candidate start : List.copyOf(untried)) {
      Candidate other = space.like(start, model);
      if (losesToTheFloor(other)) {
        String sync = Quantities.time(space.facts().syncNs());
        skipped.add(RuledOut.untried(start, "waits for a sync, which alone takes " + sync));
      } else if ((trials.warmsUpCheaply(other) || !isClearlyMet()) && tryOnce(other)) {
        followUp(other, swept);
      } else {
        continue; // the next may need no warm-up
      }
      untried.remove(start);
    }
  }

  private void followUp(Candidate other, List<SearchKnob> swept)
      throws IOException, InterruptedException {
    Candidate rival =
        table.ranking().stream().filter(c -> !c.equals(other)).findFirst().orElse(other);
    if (table.score(other) > table.score(rival) + CLOSE
        && table.ns(other, Slo.Statistic.P50) < table.ns(rival, Slo.Statistic.P50)) {
      load(other); // a better median with a far worse tail may be a stall of the machine
    }
    double lead = table.score(rival) - table.bestScore(other);
    if (lead > -CLOSE) {
      sweep(
          other,
          space.knobs(other).stream()
              .filter(knob -> lead > 2 * CLOSE || !swept.contains(knob))
              .toList());
    }
  }

  /** Returns whether the setting waits for a sync that takes longer than the leader's p99. */
  private boolean losesToTheFloor(Candidate candidate) {
    Candidate leader = leader();
    return candidate.log().level() == Level.SYNCED
        && leader.log().level() != Level.SYNCED
        && table.of(leader).stream().anyMatch(LoadTestResult::held)
        && table.ns(leader, Slo.Statistic.P99) < space.facts().syncNs();
  }

  /** A delay that is longer than the leader's p99 can't lower it. */
  private boolean canWin(Candidate candidate) {
    return candidate.options().groupDelayNs() < table.ns(leader(), Slo.Statistic.P99);
  }

  /** Narrows down the best values of the knobs. Some setting must have had a trial. */
  void refine() throws IOException, InterruptedException {
    int idleRounds = 0;
    while (idleRounds < MAX_IDLE_ROUNDS) {
      Candidate before = leader();
      Set<Candidate> next = probes(before);
      next.addAll(repeats());
      if (!round(next)) {
        return;
      }
      Candidate leader = leader();
      boolean gained = table.score(leader) < table.score(before) - FLAT;
      idleRounds = gained ? 0 : idleRounds + 1;
    }
  }

  /** Returns the settings that show whether the curves fall on either side of the leader. */
  private Set<Candidate> probes(Candidate leader) {
    Set<Candidate> probes = new LinkedHashSet<>();
    table
        .curves(leader)
        .forEach((knob, curve) -> {
          for (int direction : new int[] {-1, 1}) {
            int at = curve.indexOf(leader);
            int steps = probeSteps(knob, curve, at, direction);
            Candidate probe = curve.get(Math.clamp(at + direction * steps, 0, curve.size() - 1));
            if (!probe.equals(leader) && canWin(probe)) {
              probes.add(probe);
            }
          }
        });
    return probes;
  }

  /** Returns how far from the leader the next trial lies in one direction; 0 for no trial. */
  private int probeSteps(SearchKnob knob, List<Candidate> curve, int at, int direction) {
    OptionalInt known = table.gap(curve, at, direction);
    if (known.isEmpty()) {
      return Math.max(knob.fineSteps(), knob.coarseSteps() / 2);
    }
    int gap = known.getAsInt();
    Candidate neighbour = curve.get(at + direction * gap);
    double rise = table.score(neighbour) - table.score(curve.get(at));
    if (gap > knob.fineSteps()) {
      return rise < FLAT && gap <= NARROW_STEPS ? 0 : gap / 2;
    }
    // One stalled trial must not be mistaken for a cliff, and hide the values behind it.
    return knob.isNumeric() && rise > CLOSE && table.of(neighbour).size() == 1 ? gap : 0;
  }

  /** Returns the top candidates that need more trials. */
  private List<Candidate> repeats() {
    List<Candidate> ranking = table.ranking();
    double limit = table.score(ranking.getFirst()) + CLOSE;
    List<Candidate> close =
        ranking.stream()
            .filter(each -> table.bestScore(each) < limit)
            .limit(MAX_CONTENDERS)
            .toList();
    // The verification decides between two, but it can't bring back a third.
    int wanted = close.size() > TimeBudget.FINALISTS ? MAX_TRIALS : MAX_TRIALS - 1;
    return close.stream().filter(each -> table.of(each).size() < wanted).toList();
  }

  /** Loads each once, in alternating order. Returns false if there was none, or no time. */
  private boolean round(Set<Candidate> settings) throws IOException, InterruptedException {
    List<Candidate> order = List.copyOf(settings);
    for (Candidate each : rounds++ % 2 == 0 ? order : order.reversed()) {
      if (!load(each)) {
        return false;
      }
    }
    return !order.isEmpty();
  }

  private Candidate leader() {
    return table.ranking().getFirst();
  }

  /** Returns whether the setting has a trial now. */
  private boolean tryOnce(Candidate candidate) throws IOException, InterruptedException {
    return !table.of(candidate).isEmpty() || load(candidate);
  }

  private boolean load(Candidate candidate) throws IOException, InterruptedException {
    if (!trials.allowsSearch(candidate, ratePerSecond)) {
      return false;
    }
    LoadTestResult trial = trials.load(candidate, ratePerSecond, SettingTrials.Stage.SEARCH);
    if (isStalled(trial) && trials.allowsSearch(candidate, ratePerSecond)) {
      trial = trials.load(candidate, ratePerSecond, SettingTrials.Stage.SEARCH);
    }
    table.add(candidate, trial);
    return true;
  }

  /** Such a trial would drop its setting for good, even if it is the best. */
  private boolean isStalled(LoadTestResult trial) {
    return trial.p99Ns() > STALL_FACTOR * trial.ns(Slo.Statistic.P50)
        && trials.judged(List.of(trial)).getFirst().disturbed();
  }
}
