package org.ackmark.results.compare;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.Metric;

/**
 * The missing measurements of one benchmark in a comparison. With measurements missing, the verdict
 * can be regressed or inconclusive, but never same or improved.
 *
 * @param failure what the candidate lacks: a benchmark that failed, missed its rate, was skipped or
 *     never ran; null if nothing
 * @param caveat a gap that is not the candidate's fault; null if there is none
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
  Verdict allowed(Verdict verdict) {
    return complete() || verdict == Verdict.REGRESSED ? verdict : Verdict.INCONCLUSIVE;
  }

  /** Joins the descriptions of the gaps with other sentences; null if there are none. */
  String with(String... others) {
    String text =
        Stream.concat(Stream.of(failure, caveat), Stream.of(others))
            .filter(part -> part != null)
            .collect(Collectors.joining("; "));
    return text.isEmpty() ? null : text;
  }
}
