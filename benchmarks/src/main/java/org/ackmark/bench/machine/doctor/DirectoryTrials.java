package org.ackmark.bench.machine.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.IdleWatch;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.ackmark.bench.machine.probe.DirectTrial;
import org.ackmark.results.judge.limit.MachineUse;

/**
 * The results of the short I/O tests that {@code ackmark doctor} runs in the benchmark directory. A
 * result is empty if its test could not run.
 *
 * @param underLoad the pauses that were observed while the machine was under load; absent if pauses
 *     were not measured
 * @param directRefusal why {@code O_DIRECT} is refused; absent if it is accepted
 * @param directCached whether {@code O_DIRECT} is accepted, but writes go through the page cache
 * @param failure the reason why a test failed; absent if no test failed
 */
record DirectoryTrials(
    Optional<IdleWatch> watch,
    Optional<FlushTrial> flush,
    Optional<MachineUse> underLoad,
    Optional<String> directRefusal,
    boolean directCached,
    Optional<String> failure) {
  /** The result without any tests. */
  static final DirectoryTrials NONE = failed(Optional.empty(), null);

  /**
   * Watches the idle disk, then writes to a file of 1 MiB, and watches the machine under load for
   * half as long.
   */
  static DirectoryTrials run(
      MeasuredDirectory directory,
      KernelFiles files,
      long watchNs,
      Optional<IdleWatch.Start> early) {
    Optional<IdleWatch> watch =
        watchNs == 0
            ? Optional.empty()
            : Optional.of(IdleWatch.run(directory.disks(), files, watchNs, early));
    Path path = directory.path();
    try {
      return new DirectoryTrials(
          watch,
          Optional.of(FlushTrial.run(directory, files)),
          watchNs == 0 ? Optional.empty() : Optional.of(StallTrial.run(directory, watchNs / 2)),
          DirectTrial.refusal(path),
          DirectTrial.isCached(path),
          Optional.empty());
    } catch (IOException e) {
      return failed(watch, e.getMessage());
    }
  }

  private static DirectoryTrials failed(Optional<IdleWatch> watch, String failure) {
    return new DirectoryTrials(
        watch,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        Optional.ofNullable(failure));
  }
}
