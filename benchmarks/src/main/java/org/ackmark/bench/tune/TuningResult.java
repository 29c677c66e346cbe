package org.ackmark.bench.tune;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.results.Objective.Outcome;

/**
 * The tuner's in-memory result: the best log configuration and the alternatives considered.
 * Immutable.
 *
 * @param best the recommended setting; the nearest one if none is verified to meet the requirement
 * @param runnerUp the one that was verified beside it; empty if there was no other
 * @param ruledOut every other setting, with its reason
 * @param looser a setting that a looser requirement would allow, loaded once at the same rate;
 *     empty for none
 * @param unverifiedRate a higher rate at which the best setting could not be verified; empty for
 *     none
 * @param recovery the speed of recovery; empty if the requirement does not limit it
 * @param trials the short trials at one rate
 */
record TuningResult(
    VerifiedSetting best,
    Optional<VerifiedSetting> runnerUp,
    List<RuledOut> ruledOut,
    Optional<Looser> looser,
    OptionalLong unverifiedRate,
    Optional<Recovery> recovery,
    TrialTable trials) {
  /** A setting that may lose more, and its load. */
  record Looser(Candidate candidate, LoadTestResult trial) {}

  Outcome outcome() {
    return best.outcome();
  }
}
