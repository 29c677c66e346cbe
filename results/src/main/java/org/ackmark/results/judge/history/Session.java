package org.ackmark.results.judge.history;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import org.ackmark.results.judge.compare.RunLabel;
import org.ackmark.results.stats.Standing;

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
 * @param gate absent if too few runs precede it. Since 1.8, like the next fields
 * @param accepted true if a person has made it the reference; otherwise absent
 * @param setupChange how the machine or the profile differs from the run before; absent if it does
 *     not
 */
@RecordBuilder
public record Session(
    String run,
    Instant startedAt,
    String commit,
    double value,
    int blocks,
    boolean doubtful,
    String note,
    List<Annotation> annotations,
    GateMark gate,
    Boolean accepted,
    String setupChange)
    implements SessionBuilder.With {
  public Session {
    annotations = List.copyOf(annotations);
  }

  public boolean failed() {
    return gate != null && gate.verdict() == Standing.State.FAILED;
  }

  public String day() {
    return RunLabel.day(startedAt);
  }
}
