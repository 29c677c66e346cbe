package org.ackmark.results.tune;

import org.ackmark.results.Checks;
import org.ackmark.results.Objective;

/**
 * Whether one of several quorums meets the objective of {@code ackmark tune}. Immutable.
 *
 * @param quorum W and N, such as {@code 2 of 3}
 * @param setting the setting on which the verdict rests. Only one quorum's settings are searched
 * @param settle how to get a conclusive verdict; absent if this is one
 */
public record QuorumVerdict(
    String quorum, Objective.Outcome outcome, TunedSetting setting, String settle) {
  public QuorumVerdict {
    Checks.text("quorum", quorum);
    Checks.present("outcome", outcome);
    Checks.present("setting", setting);
  }

  /** Returns a clause such as {@code 2 of 3 meets the objective}. */
  public String clause() {
    return quorum
        + switch (outcome) {
          case MET -> " meets the objective";
          case NOT_MET -> " misses the objective";
          case INCONCLUSIVE -> " is inconclusive";
        };
  }
}
