package org.ackmark.results.judge.compare;

import org.ackmark.results.model.Metric;
import org.ackmark.results.model.Phrases;

/**
 * The measurements of one benchmark that are missing from a comparison of two builds. If any are
 * missing, the verdict can be "regressed" or "inconclusive", but never "same" or "improved".
 *
 * @param failure why the candidate has missing results, such as a failed or skipped benchmark; null
 *     if its results are complete
 * @param caveat describes missing results that the candidate did not cause; null if there are none
 */
record Gaps(String failure, String caveat) {
  boolean complete() {
    return failure == null && caveat == null;
  }

  /** Returns a copy that notes blocks in which the base has a metric and the candidate does not. */
  Gaps lacking(Metric metric, int blocks, int of) {
    String lost =
        "the candidate has no %s in %s of %s blocks".formatted(metric.label(), blocks, of);
    return new Gaps(failure, caveat == null ? lost : caveat + "; " + lost);
  }

  /** Returns the verdict, weakened to inconclusive if the gaps do not allow it. */
  ChangeKind allowed(ChangeKind verdict) {
    return complete() || verdict == ChangeKind.REGRESSED ? verdict : ChangeKind.INCONCLUSIVE;
  }

  /** Joins the descriptions of the gaps with other sentences; null if there are none. */
  String with(String... others) {
    String text = Phrases.joined("; ", failure, caveat, Phrases.joined("; ", others));
    return text.isEmpty() ? null : text;
  }
}
