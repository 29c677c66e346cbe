package org.ackmark.bench.tune;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;

/**
 * Suggests less strict latency objectives when the tuner could not confirm the objective that the
 * user requested. A suggestion has either higher limits or lower percentiles. Each suggestion must
 * be confirmed by the existing load test results, under the same rules as the requested objective.
 */
final class ConfirmedBounds {
  private static final MathContext TWO_DIGITS_UP = new MathContext(2, RoundingMode.UP);

  private ConfirmedBounds() {}

  /**
   * Returns the objective with higher limits, and with lower percentiles, as far as each is met.
   */
  static List<Slo> of(VerifiedSetting setting) {
    Slo higher = new Slo(setting.terms().map(term -> raised(term, setting)).toList());
    Optional<Slo> lower =
        List.of(Slo.Statistic.values()).reversed().stream()
            .map(most -> new Slo(setting.terms().map(t -> capped(t, most)).distinct().toList()))
            .filter(slo -> meets(setting, slo))
            .findFirst();
    return Stream.concat(Stream.of(higher).filter(slo -> meets(setting, slo)), lower.stream())
        .filter(slo -> !slo.equals(setting.slo()))
        .toList();
  }

  private static Slo.Term raised(Slo.Term term, VerifiedSetting setting) {
    long worstNs =
        Stream.concat(
                PooledLatency.measured(setting.loads()).stream(), setting.sharedStalls().stream())
            .mapToLong(load -> load.ns(term.statistic()))
            .max()
            .orElse(0);
    long neededNs =
        Math.max(
            Math.round(BoundVerdict.CLEAR * worstNs),
            PooledLatency.measured(setting.blocks()).size() < TimeBudget.MIN_BLOCKS
                ? 0
                : setting.planNs(term.statistic()));
    long limitNs = BigDecimal.valueOf(neededNs + 1).round(TWO_DIGITS_UP).longValue();
    return term.allows(neededNs) ? term : new Slo.Term(term.statistic(), limitNs, false);
  }

  private static Slo.Term capped(Slo.Term term, Slo.Statistic most) {
    return term.statistic().compareTo(most) <= 0
        ? term
        : new Slo.Term(most, term.limitNs(), term.inclusive());
  }

  private static boolean meets(VerifiedSetting setting, Slo slo) {
    VerifiedSetting judged =
        new VerifiedSetting(
            setting.finalist(),
            slo,
            setting.loads().stream().map(load -> load.under(slo)).toList(),
            List.of(),
            setting.searched(),
            setting.sharedStalls().stream().filter(it -> slo.exceedsMax(it.response())).toList(),
            setting.brokenPromise());
    return judged.outcome() == Outcome.MET;
  }
}
