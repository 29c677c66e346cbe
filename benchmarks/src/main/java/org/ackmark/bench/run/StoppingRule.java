package org.ackmark.bench.run;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.ackmark.bench.analysis.ComparisonOptions;
import org.ackmark.results.judge.compare.Effect;
import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.StoredRun;

/**
 * Chooses what a comparison of builds measures next: the benchmarks on which {@code gate} has no
 * verdict yet, while there is time. A resumed run has the whole time again. Not thread-safe.
 */
final class StoppingRule {
  /** A benchmark without a valid value in so many blocks is given up. */
  private static final int MAX_USELESS_BLOCKS = 6;

  private final LongSupplier clockNs;
  private final long endNs;
  private final Map<Point, Long> lastNs = new HashMap<>();
  private long lapNs;

  StoppingRule(long limitNs, LongSupplier clockNs) {
    this.clockNs = clockNs;
    this.lapNs = clockNs.getAsLong();
    this.endNs = lapNs + limitNs;
  }

  /**
   * Notes that all arms of a benchmark have just been measured. Blocks that share JVMs count as
   * one.
   */
  void measured(Point point, boolean inNewJvms) {
    long nowNs = clockNs.getAsLong();
    lastNs.merge(point, nowNs - lapNs, (old, next) -> inNewJvms ? next : old + next);
    lapNs = nowNs;
  }

  /** Returns whether these benchmarks end in time if they take as long as they last did. */
  boolean hasTimeFor(Set<Point> points) {
    return lastNs.isEmpty()
        || points.stream().mapToLong(point -> lastNs.getOrDefault(point, 0L)).sum()
            <= endNs - clockNs.getAsLong();
  }

  /** Returns the benchmarks that need no more blocks. One that has failed can never pass. */
  static Set<Point> decided(StoredRun soFar) {
    List<Effect> effects =
        new ComparisonOptions()
            .compareArms(soFar).stream().flatMap(each -> each.judged().stream()).toList();
    long blocks = soFar.observations().stream().map(Observation::block).distinct().count();
    Set<Point> decided = new HashSet<>();
    effects.forEach(effect -> decided.add(effect.point()));
    effects.stream()
        .filter(effect ->
            Outcome.of(effect.verdict()) == Outcome.INCONCLUSIVE && effect.failure() == null)
        .filter(effect -> effect.samples() > 0 || blocks < MAX_USELESS_BLOCKS)
        .forEach(effect -> decided.remove(effect.point()));
    soFar.observations().stream()
        .filter(each -> each.status() != Status.OK && each.status() != Status.DISTURBED)
        .forEach(each -> decided.add(each.point()));
    return decided;
  }
}
