package org.ackmark.bench.tune;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.results.Objective.Outcome;

/**
 * What a search for a setting came to. Immutable.
 *
 * @param best the recommended setting; if none surely meets the requirement, the one that comes
 *     nearest
 * @param runnerUp the one that was verified beside it; empty if there was no other
 * @param ruledOut every other setting, with its reason
 * @param looser what a looser requirement would allow, loaded once at the same rate; empty for none
 * @param tooMany the rate at which the best was verified too, and does not surely meet it; empty
 *     for none
 * @param recovery how long logs take to come back; empty if that was not asked
 * @param trials the short trials at one rate
 */
record TuningResult(
    VerifiedSetting best,
    Optional<VerifiedSetting> runnerUp,
    List<RuledOut> ruledOut,
    Optional<Looser> looser,
    OptionalLong tooMany,
    Optional<Recovery> recovery,
    TrialTable trials) {
  /** A setting that may lose more, and what it did. */
  record Looser(Candidate candidate, SettingLoad attempt) {}

  Outcome outcome() {
    return best.outcome();
  }
}
