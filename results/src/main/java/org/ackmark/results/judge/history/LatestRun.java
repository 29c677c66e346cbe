package org.ackmark.results.judge.history;

import org.ackmark.results.judge.compare.Outcome;
import org.ackmark.results.judge.compare.RunLabel;
import org.ackmark.results.judge.gate.GateResult;
import org.ackmark.results.model.Phrases;

/**
 * The gate's verdict on the latest run of a series. Immutable.
 *
 * @param run absent if no series was read
 * @param sentence the first sentence of the job's summary
 * @param cpu the model of its machine's CPU; absent if that is unknown. Since 1.10
 */
public record LatestRun(RunLabel run, Outcome outcome, String sentence, String cpu) {
  static LatestRun of(RunLabel run, String cpu, GateResult result) {
    return new LatestRun(run, result.outcome(), result.sentence(), cpu);
  }

  /** Returns the verdict as a sentence that names the run. */
  public String text() {
    String name = run == null ? "" : ", " + Phrases.joined(" on ", run.text(), cpu) + ",";
    return "the latest run%s is %s: %s".formatted(name, outcome, sentence);
  }
}
