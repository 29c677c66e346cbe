package org.ackmark.bench.systems;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.UnavailableException;
import org.ackmark.results.model.Finding;

/**
 * Where and how {@code ackmark check} writes, be it like a system or like a workload. Immutable.
 *
 * @param syncs the findings of the doctor about this disk's syncs
 * @param timeGiven whether the user chose {@code totalNs}; otherwise a workload's paced phase is
 *     extended to the length of the trace
 */
record CheckedDisk(
    MeasuredDirectory directory,
    List<Finding> syncs,
    long totalNs,
    boolean timeGiven,
    Optional<BackgroundCheck> background,
    Progress progress) {
  interface Progress {
    void passed(int done, int total);
  }

  /**
   * Repeats the writes beside background I/O, and blocks meanwhile; empty if none was asked for.
   */
  Optional<BackgroundCheck.Result> beside(BackgroundCheck.Writes writes)
      throws IOException, UnavailableException {
    return background.isEmpty()
        ? Optional.empty()
        : Optional.of(background.get().run(this, writes));
  }
}
