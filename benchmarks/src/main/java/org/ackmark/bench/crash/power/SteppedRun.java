package org.ackmark.bench.crash.power;

import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.verdict.Gap;

/**
 * A recorded run in which the file system was synced between the steps of its subject. Immutable.
 *
 * @param states a crash after each of those syncs, in order
 * @param gap why the run did not show all steps; empty if it did
 */
record SteppedRun(CrashableRun run, List<CrashState> states, Optional<Gap> gap) {
  /** Returns a run whose file system was synced at these times. */
  static SteppedRun of(CrashableRun run, List<Long> syncedNs, Optional<Gap> gap) {
    BlockTrace trace = run.trace();
    List<CrashState> states =
        syncedNs.stream()
            .map(trace::firstAfter)
            .distinct()
            .map(cut -> CrashState.at(trace, cut, CrashState.Shape.KEPT))
            .toList();

    return new SteppedRun(run, states, gap);
  }
}
