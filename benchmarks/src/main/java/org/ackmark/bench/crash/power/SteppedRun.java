package org.ackmark.bench.crash.power;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.bench.crash.step.Stepper;
import org.ackmark.results.verdict.Gap;

/**
 * A recorded run in which the file system was synced between the steps of a driver. Immutable.
 *
 * @param states a crash after each of those syncs, in order
 * @param gap why the run did not show all steps; empty if it did
 */
record SteppedRun(DriverRun run, List<CrashState> states, Optional<Gap> gap) {
  /** Records a run. Blocks until its power was cut. */
  static SteppedRun record(DriverRuns runs, Writeback writeback)
      throws IOException, InterruptedException {
    List<Long> syncedNs = Collections.synchronizedList(new ArrayList<>());
    AtomicReference<Optional<Gap>> gap = new AtomicReference<>();
    AtomicLong pausedNs = new AtomicLong();
    DriverRun run =
        runs.record((directory, recording, history, traced) -> {
          try (SyncProcess syncs = new SyncProcess(directory, runs.prepared().type());
              Stepper stepper =
                  new Stepper(
                      directory,
                      (previous, next) -> {
                        if (previous != null && writeback.isDue(previous, next)) {
                          writeback.sync(syncs, previous);
                          syncedNs.add(System.nanoTime());
                        }
                        return true;
                      })) {
            traced.run(gate -> gap.set(runs.rehearsed().run(directory, history, gate, stepper)));
            stepper.finish();
            recording.cut();
            pausedNs.set(stepper.pausedNs());
          }
        });
    BlockTrace trace = run.trace();
    List<CrashState> states =
        syncedNs.stream()
            .map(trace::firstAfter)
            .distinct()
            .map(cut -> CrashState.at(trace, cut, CrashState.Shape.KEPT))
            .toList();

    return new SteppedRun(run.pausedFor(pausedNs.get()), states, gap.get());
  }
}
