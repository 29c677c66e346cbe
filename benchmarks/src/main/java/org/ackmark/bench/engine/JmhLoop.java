package org.ackmark.bench.engine;

import java.io.IOException;
import java.nio.file.Path;
import org.ackmark.bench.measure.TrialResult;
import org.ackmark.bench.subject.LogSpec;

/**
 * A closed loop under JMH. Its result also goes into JMH's own file.
 *
 * @param pulse measures the disk just before and after the window; null if nothing should
 * @param plannedNs a window is marked if its bytes leave little of this time; 0 for never
 * @param sustains whether the window waits for the disk, which JMH's score must not leave out
 * @param rehearsal whether the window only warms up, and leaves nothing behind
 */
public record JmhLoop(
    JmhParts parts, DiskPulse pulse, long plannedNs, boolean sustains, boolean rehearsal)
    implements Loop {
  @Override
  public Attempt measure(ReadyWindow ready) throws IOException, InterruptedException {
    Window window = ready.window();
    PlannedObservation subject = window.subject();
    Path resultFile = parts.file(subject.fileName() + ".part");
    Long beforeNs = pulse == null ? null : pulse.p50Ns();
    TrialResult result =
        new JmhFork(window.jvm(), resultFile, window.room().likelyBytes())
            .run(
                subject.point(),
                ready.assignment(!rehearsal),
                ready.iterationNs(),
                ready.turns() == null ? 1 : ready.turns().takers());
    ClosedLoopBottleneck limit = ClosedLoopBottleneck.in(ready.folder());
    if (rehearsal) {
      return new ObservationAttempt(
          subject, ready.log(), ready.startedAt(), result, null, null, limit);
    }
    result = checked(ready, ready.examined(result));
    if (result.failure() == null && !subject.isFollowUp()) {
      LogSpec log = subject.log();
      ScoreCorrection.apply(
          resultFile,
          result,
          ready.turns() != null || log.syncsOnlyOnRequest() || log.defersSyncs() || sustains);
      parts.done(resultFile, subject.fileName());
    }
    ready.settle();
    Long afterNs = pulse == null ? null : pulse.p50Ns();
    return new ObservationAttempt(
        subject, ready.log(), ready.startedAt(), result, beforeNs, afterNs, limit);
  }

  private TrialResult checked(ReadyWindow ready, TrialResult result) {
    boolean faulty = ready.turns() == null && ready.window().point().hasFault();
    return (faulty ? result.failedIfFaultIsMissing() : result).markedIfShort(plannedNs);
  }
}
