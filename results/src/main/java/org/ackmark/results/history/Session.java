package org.ackmark.results.history;

import java.time.Instant;
import java.util.List;

/**
 * One data point in the performance history: the result of one benchmark in one run. Immutable.
 *
 * @param run the run's id; the name of its directory or file if that is needed to tell runs apart
 * @param commit the commit that was measured; absent where that is not known
 * @param value the median over the run's measurement rounds
 * @param blocks the number of those rounds
 * @param doubtful whether every round was disturbed or fell short of its target rate; such a value
 *     is shown, but change detection ignores it
 * @param note a caveat about the run; absent if there is none
 * @param annotations the user's notes that are dated between the previous run and this run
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
