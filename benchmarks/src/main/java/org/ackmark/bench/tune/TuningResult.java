package org.ackmark.bench.tune;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.results.model.Objective.Outcome;
import org.ackmark.results.model.Slo;

/**
 * The tuner's in-memory result: the best log configuration and the alternatives considered.
 * Immutable.
 *
 * @param best the recommended configuration or, if none was shown to meet the requirement, the
 *     configuration that came closest
 * @param runnerUp the second-best configuration in the final tests; empty if only one was tested
 * @param ruledOut all other configurations, each with the reason why it was rejected
 * @param looser a configuration that would qualify if the user accepted more data loss, with the
 *     result of one load test at the same rate as {@code best}; empty if there is none
 * @param unverifiedRate a higher rate at which the best configuration was tested but was not shown
 *     to meet the requirement; empty if there is none
 * @param trials the results of the short load tests of the search, all at the same rate
 */
record TuningResult(
    VerifiedSetting best,
    Optional<VerifiedSetting> runnerUp,
    List<RuledOut> ruledOut,
    Optional<Looser> looser,
    OptionalLong unverifiedRate,
    TrialTable trials) {
  /** A setting that may lose more, and its load. */
  record Looser(Candidate candidate, LoadTestResult trial) {}

  Outcome outcome() {
    return delayMayHelp() ? Outcome.INCONCLUSIVE : best.outcome();
  }

  /**
   * Returns whether the objective is missed, but the search had no time for a delay that might meet
   * it. A delay lowers the median only if the log does not keep up without it.
   */
  boolean delayMayHelp() {
    return best.outcome() == Outcome.NOT_MET
        && best.brokenPromise() == null
        && best.failure().isEmpty()
        && best.lag().isEmpty()
        && (best.held() != Outcome.MET || isWithinLimits(best.ns(Slo.Statistic.P50)))
        && trials.unreachedDelaysNs().anyMatch(this::isWithinLimits);
  }

  private boolean isWithinLimits(long ns) {
    return best.terms().allMatch(term -> term.allows(ns));
  }
}
