package org.ackmark.bench.tune;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ackmark.results.model.Quartiles;
import org.ackmark.results.model.Slo;

/**
 * Stores the results of the tuner's short load tests at one commit rate, and computes a score for
 * each log configuration. A lower score is better. Not thread-safe.
 *
 * <p>The score is based on the natural logarithm of the p99 latency, so a difference of 0.1
 * corresponds to about 10 % in latency. A configuration is penalised for missing the target rate,
 * or for exceeding a latency limit other than p99. It is also penalised if it uses non-default
 * settings, has been tested only a few times, or is {@linkplain #isErratic erratic}.
 */
final class TrialTable {
  /** Puts a setting that misses its rate, or a bound other than p99, behind those that don't. */
  private static final double MISS_PENALTY = 3;

  /** Each change from the defaults must gain this much. */
  private static final double CHANGE_PENALTY = 0.03;

  /** Offsets the bias of picking the best of several single trials; shrinks with repeats. */
  private static final double LUCK_PENALTY = 0.1;

  /** A setting that is this far behind, by a factor of 2, has clearly failed. */
  static final double FAILING = 0.7;

  /** About what the next longer delay costs, so an erratic setting loses to a steady neighbour. */
  private static final double ERRATIC_PENALTY = 0.2;

  /** The two adjacent values of a knob together count like this many trials. */
  private static final double NEIGHBOUR_WEIGHT = 0.7;

  /** Curves have cliffs, so neighbours may disagree with a setting by at most this much. */
  private static final double MAX_PULL = 0.2;

  private final SearchSpace space;
  private final Map<Candidate, List<LoadTestResult>> trials = new LinkedHashMap<>();
  private final Map<Candidate, Map<SearchKnob, List<Candidate>>> curves = new HashMap<>();
  private final Map<Candidate, Integer> changes = new HashMap<>();
  private final List<Candidate> skipped = new ArrayList<>();

  TrialTable(SearchSpace space) {
    this.space = space;
  }

  void add(Candidate candidate, LoadTestResult trial) {
    trials.computeIfAbsent(candidate, _ -> new ArrayList<>()).add(trial);
    changes.computeIfAbsent(candidate, Candidate::changes);
  }

  Set<Candidate> tried() {
    return trials.keySet();
  }

  List<LoadTestResult> of(Candidate candidate) {
    return trials.getOrDefault(candidate, List.of());
  }

  /** Records a setting of the first sweep for which there was no time. */
  void skip(Candidate candidate) {
    skipped.add(candidate);
  }

  /** Returns the delays that the time limit has kept the search from reaching. */
  LongStream unreachedDelaysNs() {
    long reachedNs =
        tried().stream().filter(it -> !it.inUse()).mapToLong(TrialTable::delayNs).max().orElse(0);
    return skipped.stream().mapToLong(TrialTable::delayNs).filter(ns -> ns > reachedNs);
  }

  private static long delayNs(Candidate candidate) {
    return candidate.isForeign() ? 0 : candidate.options().groupDelayNs();
  }

  /** Returns the settings that were tried, the best first. */
  List<Candidate> ranking() {
    Map<Candidate, Double> scores = new HashMap<>();
    for (Candidate each : tried()) {
      scores.put(
          each,
          estimate(each)
              + LUCK_PENALTY / of(each).size()
              + CHANGE_PENALTY * changes.get(each)
              + (isErratic(each) ? ERRATIC_PENALTY : 0));
    }
    return tried().stream().sorted(Comparator.comparingDouble(scores::get)).toList();
  }

  /** Returns the median score of a setting that was tried. */
  double score(Candidate candidate) {
    return Quartiles.of(of(candidate).stream().mapToDouble(this::score).toArray()).median();
  }

  /**
   * Returns whether one of its trials, or its neighbours on both sides of a curve, clearly failed
   * beside its median. Such a setting is at the edge of overload, and often beyond it in use.
   */
  boolean isErratic(Candidate candidate) {
    double limit = score(candidate) + FAILING;
    return of(candidate).stream().anyMatch(trial -> score(trial) > limit)
        || curves(candidate).entrySet().stream()
            .filter(entry -> entry.getKey().isNumeric())
            .map(Map.Entry::getValue)
            .anyMatch(curve ->
                IntStream.of(-1, 1).allMatch(side -> isNextAbove(limit, curve, candidate, side)));
  }

  private boolean isNextAbove(double limit, List<Candidate> curve, Candidate from, int direction) {
    int next = curve.indexOf(from) + direction;
    return next >= 0
        && next < curve.size()
        && trials.containsKey(curve.get(next))
        && bestScore(curve.get(next)) > limit;
  }

  /** Returns the score of its best trial. A stall of the machine only ever makes a trial worse. */
  double bestScore(Candidate candidate) {
    return of(candidate).stream().mapToDouble(this::score).min().orElseThrow();
  }

  long ns(Candidate candidate, Slo.Statistic metric) {
    return BlockStatistics.centerNs(of(candidate), metric);
  }

  /**
   * Returns the first limited statistic of a setting; null if it is untried, or the p99 is limited.
   */
  Long limitedNs(Candidate candidate) {
    Slo.Statistic limited = space.requirement().bounds().plotted();
    List<LoadTestResult> measured = PooledLatency.measured(of(candidate));
    return limited == Slo.Statistic.P99 || measured.isEmpty()
        ? null
        : BlockStatistics.centerNs(measured, limited);
  }

  private double score(LoadTestResult trial) {
    double excess =
        space
            .requirement()
            .terms()
            .filter(term -> term.statistic() != Slo.Statistic.P99)
            .mapToDouble(term -> Math.log((double) trial.ns(term.statistic()) / term.limitNs()))
            .max()
            .orElse(-1);
    return Math.log((double) Math.max(1, trial.p99Ns()))
        + (trial.held() ? 0 : MISS_PENALTY)
        + (excess < 0 ? 0 : MISS_PENALTY + excess);
  }

  /**
   * Returns the score, pulled towards the line between the neighbours on each knob's curve. Near
   * neighbours pull more, and a setting with more trials is pulled less.
   */
  private double estimate(Candidate candidate) {
    double own = score(candidate);
    double weight = of(candidate).size();
    double pull = 0;
    for (var entry : curves(candidate).entrySet()) {
      List<Candidate> curve = entry.getValue();
      int at = curve.indexOf(candidate);
      OptionalInt below = gap(curve, at, -1);
      OptionalInt above = gap(curve, at, 1);
      if (entry.getKey().isNumeric() && below.isPresent() && above.isPresent()) {
        int left = below.getAsInt();
        int right = above.getAsInt();
        double line =
            (right * score(curve.get(at - left)) + left * score(curve.get(at + right)))
                / (left + right);
        double share = NEIGHBOUR_WEIGHT * 2 / (left + right);
        pull += share * Math.clamp(line - own, -MAX_PULL, MAX_PULL);
        weight += share;
      }
    }
    return own + pull / weight;
  }

  /** Returns the steps to the next tried setting in a direction, -1 or 1; empty if none is. */
  OptionalInt gap(List<Candidate> curve, int from, int direction) {
    for (int i = from + direction; i >= 0 && i < curve.size(); i += direction) {
      if (trials.containsKey(curve.get(i))) {
        return OptionalInt.of(Math.abs(i - from));
      }
    }
    return OptionalInt.empty();
  }

  /** Returns the curve of each knob that the setting has. */
  Map<SearchKnob, List<Candidate>> curves(Candidate candidate) {
    return curves.computeIfAbsent(candidate, this::newCurves);
  }

  private Map<SearchKnob, List<Candidate>> newCurves(Candidate candidate) {
    Map<SearchKnob, List<Candidate>> all = new LinkedHashMap<>();
    space.knobs(candidate).forEach(knob -> all.put(knob, space.curve(candidate, knob)));
    return all;
  }

  /** Returns why a setting that was tried is not a finalist. */
  RuledOut ruledOut(Candidate candidate) {
    List<LoadTestResult> its = of(candidate);
    return its.stream().noneMatch(LoadTestResult::held)
        ? new RuledOut(candidate, its.getLast().problem(), null)
        : new RuledOut(candidate, "slower in the search", ns(candidate, Slo.Statistic.P99));
  }
}
