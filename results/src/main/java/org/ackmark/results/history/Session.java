package org.ackmark.results.history;

import java.time.Instant;
import java.util.List;

/**
 * One data point in the performance history: the result of one benchmark in one run. Immutable.
 *
 * @param commit the commit that it was built from; absent where that is not known
 * @param value the median over its blocks
 * @param blocks the number of those blocks
 * @param doubtful whether all blocks were disturbed or missed their rate; such a value is shown,
 *     but ignored by change detection
 * @param note a caveat about the run; absent if there is none
 * @param annotations the annotations dated since the previous session
 */
public record Session(
    String run,
    Instant startedAt,
    String commit,
    double value,
    int blocks,
    boolean doubtful,
    String note,
    List<Annotation> annotations) {
  public Session {
    annotations = List.copyOf(annotations);
  }

  Session annotated(List<Annotation> annotations) {
    return new Session(run, startedAt, commit, value, blocks, doubtful, note, annotations);
  }
}
