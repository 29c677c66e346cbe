package org.ackmark.bench.run;

import java.io.IOException;
import java.util.List;
import org.ackmark.bench.jmh.ForkMetric;
import org.ackmark.bench.measure.WarmUpStats;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.session.Recording;
import org.ackmark.results.Quantities;

/**
 * Warms up a new JVM once for all its measurements: it runs their points unrecorded, round after
 * round, until the JIT compiler has rested for a whole round or the time is over. A log that ran
 * first in the middle of a block would make the JVM discard code there. Not thread-safe.
 */
record Rehearsal(ObservationRunner runner) {
  /** Rehearses if the JVM of this observation needs it. Blocks for at least one round then. */
  void precede(PlannedObservation next) throws IOException, InterruptedException {
    JvmReuse reuse = runner.arms().reuse();
    if (!reuse.rehearses(next.point()) || !runner.arms().of(next).isFresh()) {
      return;
    }
    List<Point> points =
        runner.profile().points().stream()
            .filter(it -> reuse.rehearses(it) && reuse.jvm(it).equals(reuse.jvm(next.point())))
            .toList();
    Recording recording = runner.recording();
    recording
        .console()
        .progress("warming up, for up to " + Quantities.duration(reuse.rehearsalNs()));
    long endNs = System.nanoTime() + reuse.rehearsalNs();
    for (int i = 0, resting = 0;
        resting < points.size() && (i < points.size() || System.nanoTime() - endNs < 0);
        i++) {
      PlannedObservation subject =
          new PlannedObservation(0, 0, points.get(i % points.size()), null);
      ForkResult result = runner.unrecorded(subject);
      recording.throwIfStopped();
      if (result.failure() != null) {
        recording
            .console()
            .notes()
            .println("the warm-up ended at " + subject.title() + ": " + result.failure());
        return;
      }
      boolean compiled =
          result.metrics().getOrDefault(ForkMetric.COMPILER_CORES, 0.0)
              > WarmUpStats.MAX_COMPILER_CORES;
      resting = compiled ? 0 : resting + 1;
    }
    recording.settle(List.of());
  }
}
