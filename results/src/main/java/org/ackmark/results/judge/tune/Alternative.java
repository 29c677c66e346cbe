package org.ackmark.results.judge.tune;

import org.ackmark.results.model.Checks;
import org.ackmark.results.model.Objective;

/**
 * Whether one of several quorums, or numbers of shards, meets the objective of {@code ackmark
 * tune}. Immutable.
 *
 * @param name such as {@code 2 of 3} or {@code 4 shards}
 * @param setting the best setting that was found for it, on which the verdict rests
 * @param settle how to get a conclusive verdict; absent if this is one
 */
public record Alternative(
    String name, Objective.Outcome outcome, TunedSetting setting, String settle) {
  public Alternative {
    Checks.text("name", name);
    Checks.present("outcome", outcome);
    Checks.present("setting", setting);
  }

  /** Returns a clause such as {@code 2 of 3 meets the objective}. */
  public String clause() {
    return (name.contains("shard") ? "Using " + name : name)
        + switch (outcome) {
          case MET -> " meets the objective";
          case NOT_MET -> " misses the objective";
          case INCONCLUSIVE -> " is inconclusive";
        };
  }
}
