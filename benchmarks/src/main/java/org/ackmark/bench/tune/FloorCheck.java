package org.ackmark.bench.tune;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.objective.Requirement;
import org.ackmark.wal.io.FileMethod;

/**
 * Checks, before any load test, whether the disk's raw write-and-sync latency makes the latency
 * objective impossible.
 */
final class FloorCheck {
  /** Noise only makes a device slower, so the best of several rounds counts. */
  private static final int ROUNDS = 3;

  private FloorCheck() {}

  /** Measures the floor of one way to sync. Blocks while it writes. */
  @FunctionalInterface
  interface Device {
    SyncFloor measure(FileMethod method) throws IOException, InterruptedException;
  }

  /**
   * Returns the floor if it rules out the objective by every method in every round. Measures only
   * while that is still possible, so not at all if the run's first probe is far below the limits.
   */
  static Optional<SyncFloor> against(Candidates candidates, Device device)
      throws IOException, InterruptedException {
    if (!SyncFloor.appliesTo(candidates)) {
      return Optional.empty();
    }
    Requirement asked = candidates.space().requirement();
    List<FileMethod> methods =
        candidates.tried().stream()
            .map(each -> each.options().variant().fileMethod())
            .distinct()
            .toList();
    SyncFloor floor = new SyncFloor(candidates.syncNs(), true);
    for (int i = 0; i < ROUNDS * methods.size() && floor.ruledOut(asked).isPresent(); i++) {
      floor = floor.lowest(device.measure(methods.get(i % methods.size())));
    }
    return Optional.of(floor).filter(lowest -> lowest.ruledOut(asked).isPresent());
  }
}
