package org.ackmark.results.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.Observation;
import org.ackmark.results.ResultsException;
import org.ackmark.results.Run;
import org.ackmark.results.RunStatus;
import org.ackmark.results.Status;
import org.ackmark.results.environment.Environment;

/**
 * A benchmark run loaded from disk, with everything needed for a comparison. Immutable.
 *
 * @param run the run's configuration and status
 * @param environment the machine that it ran on
 * @param observations the measurements that were completely written
 * @param torn whether the file of measurements ends in a partial line, left by a crash
 */
public record StoredRun(
    Path path, Run run, Environment environment, List<Observation> observations, boolean torn) {
  private static final String CRASHES = "crash.json";

  public StoredRun {
    observations = List.copyOf(observations);
  }

  /** Reads a run; throws a ResultsException if there is none or a file can't be read. */
  public static StoredRun read(Path directory) {
    RunDirectory files = RunDirectory.open(directory);
    RunDirectory.Observations observations = files.observations();
    return new StoredRun(
        directory, files.run(), files.environment(), observations.all(), observations.torn());
  }

  /** Returns whether a run holds only crash results and no observations. */
  public static boolean ofCrashesOnly(Path directory) {
    return Files.exists(directory.resolve(CRASHES))
        && !Files.exists(directory.resolve(RunDirectory.OBSERVATIONS));
  }

  /**
   * Returns the run in a directory, or the runs in its subdirectories, oldest first. Entries that
   * are not benchmark runs are skipped; an unreadable run is an error.
   *
   * @throws ResultsException if there is no run at all, or one cannot be read
   */
  public static List<StoredRun> oneOrAllUnder(Path directory) {
    if (!Files.isDirectory(directory) || Files.exists(directory.resolve(RunDirectory.RUN))) {
      return List.of(read(directory));
    }
    List<Path> runs =
        RunDirectory.entries(
            directory,
            entry -> Files.exists(entry.resolve(RunDirectory.RUN)) && !ofCrashesOnly(entry));
    if (runs.isEmpty()) {
      throw new ResultsException(directory, "holds no run");
    }
    return runs.stream()
        .map(StoredRun::read)
        .sorted((a, b) -> a.run.startedAt().compareTo(b.run.startedAt()))
        .toList();
  }

  /** Returns a sentence on what failed in the run; empty if nothing did. */
  public Optional<String> failure() {
    List<Observation> failed =
        observations.stream()
            .filter(o -> o.status() == Status.FAILED || o.status() == Status.MISSED)
            .toList();
    if (failed.isEmpty()) {
      return run.status() == RunStatus.FAILED
          ? Optional.of("the run failed: " + run.reason())
          : Optional.empty();
    }
    Observation first = failed.getFirst();
    return Optional.of(
        "%s of %s observations failed, starting with %s (%s)"
            .formatted(failed.size(), observations.size(), first.point().variant(), first.why()));
  }

  /** Returns why the run failed although none of its observations did; null otherwise. */
  public String failedAsAWhole() {
    boolean explained = observations.stream().anyMatch(o -> o.status() == Status.FAILED);
    return run.status() == RunStatus.FAILED && !explained
        ? "the run failed: " + run.reason()
        : null;
  }

  public String profileHash() {
    return ProfileHash.of(run.profile());
  }
}
