package org.ackmark.bench.systems;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.bench.machine.EnvironmentReader;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.results.judge.compare.EnvironmentDifference;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;

/**
 * Finds the saved benchmark runs of this machine. A run counts only if its CPU, file system and
 * disks match.
 */
record LocalRuns(Path runs, Environment here) {
  /** Facts that may change by an update without affecting the disk. */
  private static final List<String> CHANGING =
      List.of("allowedCpus", "jdk.", "kernel.", "networkInterfaces");

  /**
   * Creates a search in the directory {@code runs} for runs on the disk below {@code directory}.
   */
  LocalRuns(Path runs, Path directory) {
    this(
        runs,
        EnvironmentReader.read(
            KernelFiles.live(), List.of(directory.toAbsolutePath()), Instant.now()));
  }

  /**
   * Returns the runs of this machine that have reliable results, the newest first. Reads them
   * lazily.
   */
  Stream<StoredRun> stored() {
    return newestFirst().stream()
        .flatMap(run -> read(run).stream())
        .filter(LocalRuns::claimsFigures);
  }

  private static boolean claimsFigures(StoredRun run) {
    return run.run().arms() == null && run.run().claimsFigures();
  }

  /** Returns the run directories. They are sorted by name, because names begin with the time. */
  private List<Path> newestFirst() {
    return RunDirectory.entries(
            runs, entry -> Files.exists(entry.resolve(RunDirectory.OBSERVATIONS)))
        .reversed();
  }

  /** Reads a run if it was made on this machine. Ignores unreadable runs. */
  private Optional<StoredRun> read(Path run) {
    try {
      return isHere(RunDirectory.open(run).environment())
          ? Optional.of(StoredRun.read(run))
          : Optional.empty();
    } catch (ResultsException e) {
      return Optional.empty();
    }
  }

  private boolean isHere(Environment there) {
    return EnvironmentDifference.between(there.with(Map.of()), here).stream()
        .filter(EnvironmentDifference::stable)
        .allMatch(difference -> CHANGING.stream().anyMatch(difference.fact()::startsWith));
  }
}
