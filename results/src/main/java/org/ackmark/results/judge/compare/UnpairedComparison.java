package org.ackmark.results.judge.compare;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import org.ackmark.results.store.StoredRun;

/**
 * Judges a candidate by a base that was measured at another time: runs of Ackmark by their {@link
 * RunSamples}, and files of JMH by their {@link ForkSamples}. Each side has at least one run, the
 * oldest first, and all are of one kind. Pure.
 */
public final class UnpairedComparison {
  /** The minimum number of runs for estimating the spread between sessions. */
  public static final int MIN_RUNS = 3;

  /** The minimum number of distinct days, since neighbours and thermal states change by the day. */
  public static final int MIN_DAYS = 2;

  private UnpairedComparison() {}

  /** Compares the runs. Copies of a run count once, and a candidate is no part of its own base. */
  public static Comparison of(List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    return judged(base, candidate, (before, after) -> samples(before, after, margins));
  }

  static Comparison judged(
      List<StoredRun> base,
      List<StoredRun> candidate,
      BiFunction<List<StoredRun>, List<StoredRun>, UnpairedSamples> reduce) {
    Set<String> seen = new HashSet<>();
    List<StoredRun> candidates = candidate.stream().filter(r -> seen.add(r.identity())).toList();
    List<StoredRun> others = base.stream().filter(r -> seen.add(r.identity())).toList();
    UnpairedSamples samples = reduce.apply(others.isEmpty() ? base : others, candidates);
    String obstacle = others.isEmpty() ? Obstacles.same(base) : samples.obstacle(false);
    Design design = obstacle == null ? samples.design() : Design.TWO_RUNS;
    return samples.explained(assembled(samples, design, obstacle));
  }

  /** Shows the effect of a change of environment, without a verdict. */
  public static Comparison across(
      List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    UnpairedSamples samples = samples(base, candidate, margins);
    String why = Objects.requireNonNullElse(samples.obstacle(true), Obstacles.ENVIRONMENTS);
    return samples.explained(assembled(samples, Design.ENVIRONMENTS, why));
  }

  private static UnpairedSamples samples(
      List<StoredRun> base, List<StoredRun> candidate, Margins margins) {
    if (base.isEmpty() || candidate.isEmpty()) {
      throw new IllegalArgumentException(
          "base=%s runs, candidate=%s runs, a comparison needs at least one run on each side"
              .formatted(base.size(), candidate.size()));
    }
    return candidate.getFirst().fromJmh()
        ? new ForkSamples(
            base, candidate, margins, Rules.STANDARD.confidence(), _ -> Integer.MAX_VALUE)
        : new RunSamples(base, candidate, margins);
  }

  static Comparison assembled(UnpairedSamples samples, Design design, String obstacle) {
    Family family = new Family(design);
    List<Effect> primaries = family.judged(samples.effects(true, obstacle == null), obstacle);
    List<Effect> others = family.shown(samples.effects(false, obstacle == null), false);
    return samples.assembly().comparison(design, primaries, others, List.of(), obstacle);
  }

  /** Returns the number of distinct UTC days on which the runs started. */
  public static long days(List<StoredRun> runs) {
    return runs.stream().map(run -> RunLabel.day(run.run())).distinct().count();
  }
}
