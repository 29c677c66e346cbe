package org.ackmark.bench.session;

import java.util.List;
import org.ackmark.results.model.Objective;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Status;

/**
 * The final status of a benchmark run (an {@link Experiment}) that was not interrupted.
 *
 * @param reason the reason why the run failed; null if it succeeded
 * @param outOfTime whether its time limit ended the measurements
 */
public record ExperimentEnd(
    RunStatus status, String reason, List<Objective> objectives, boolean outOfTime) {
  public static final ExperimentEnd COMPLETE =
      new ExperimentEnd(RunStatus.COMPLETE, null, List.of());

  public ExperimentEnd {
    objectives = List.copyOf(objectives);
  }

  public ExperimentEnd(RunStatus status, String reason, List<Objective> objectives) {
    this(status, reason, objectives, false);
  }

  /** Returns a failed ending if one of the observations failed, else a complete one. */
  public static ExperimentEnd of(List<Observation> observations) {
    long failed = observations.stream().filter(o -> o.status() == Status.FAILED).count();
    return failed == 0
        ? COMPLETE
        : new ExperimentEnd(
            RunStatus.FAILED,
            failed + " of " + observations.size() + " observations failed",
            List.of());
  }

  public ExperimentEnd with(List<Objective> found) {
    return new ExperimentEnd(status, reason, found, outOfTime);
  }

  public ExperimentEnd withOutOfTime(boolean reached) {
    return new ExperimentEnd(status, reason, objectives, reached);
  }
}
