package org.ackmark.results.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Status;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.jmh.JmhRun;
import org.ackmark.results.store.json.ForkReader;
import org.ackmark.results.store.json.JsonReader;

/**
 * A benchmark run loaded from disk, with everything needed for a comparison. Immutable.
 *
 * @param run the run's configuration and status
 * @param environment the machine that it ran on
 * @param observations the measurements that were completely written
 * @param torn whether the file of measurements ends in a partial line, left by a crash
 * @param source the path that the user gave; {@code path} is another one for a converted file
 */
public record StoredRun(
    Path path,
    Run run,
    Environment environment,
    List<Observation> observations,
    boolean torn,
    Path source) {
  /** The field in the profile of a crash test that has measured the cost of a driver. */
  public static final String DRIVER_COST = "driverCost";

  /** The user's notes in a directory of runs. */
  public static final String ANNOTATIONS = "annotations.json";

  private static final String CRASHES = "crash.json";

  public StoredRun {
    observations = List.copyOf(observations);
  }

  /** Creates a run that lies where the user said. */
  public StoredRun(
      Path path, Run run, Environment environment, List<Observation> observations, boolean torn) {
    this(path, run, environment, observations, torn, path);
  }

  /**
   * Reads the directory of a run, or results of JMH. The latter are converted into a temporary
   * directory, so that {@link #path} is always the directory of a run.
   *
   * @throws ResultsException if there is no run, or a file can't be read
   */
  public static StoredRun read(Path path) {
    return isJmh(path) ? TemporaryRun.of(inPlace(path)) : inPlace(path);
  }

  /** Like {@link #read}, but writes nothing, so that {@link #path} may be a file of JMH. */
  public static StoredRun inPlace(Path path) {
    if (Files.isDirectory(path) || !isJmh(path)) {
      return isJmh(path) ? JmhFolder.read(path) : inDirectory(path, new ForkReader());
    }
    return of(path, JmhRun.read(path));
  }

  /**
   * Like {@link #inPlace}, for runs that are compared only with each other; see {@link
   * JmhRun#skim}.
   */
  public static StoredRun skim(Path path) {
    return Files.isRegularFile(path) ? of(path, JmhRun.skim(path)) : inPlace(path);
  }

  private static StoredRun of(Path path, JmhRun jmh) {
    return new StoredRun(path, jmh.run(), JmhRun.environment(jmh.run()), jmh.observations(), false);
  }

  /** Returns whether a path is meant to be a file of JMH, or a directory of such files. */
  public static boolean isJmh(Path path) {
    boolean partOfRun =
        path.endsWith(RunDirectory.RUN)
            && Files.exists(path.resolveSibling(RunDirectory.OBSERVATIONS));
    return Files.isRegularFile(path) ? !partOfRun : JmhFolder.holdsFiles(path);
  }

  /** Reads the directory of a run. The runs of one series should share a reader. */
  public static StoredRun inDirectory(Path directory, ForkReader forks) {
    RunDirectory files = RunDirectory.open(directory);
    if (ofCrashesOnly(directory)) {
      throw new ResultsException(
          directory, "holds only crash results; to measure a driver too, use crash --exec --cost");
    }
    Run run = files.run();
    boolean jmh = JmhRun.isProfile(run.profile());
    JsonReader.Lines<Observation> lines = jmh ? files.observations(forks) : files.observations();
    Environment machine = jmh ? JmhRun.environment(run) : files.environment();
    return new StoredRun(directory, run, machine, lines.all(), lines.torn());
  }

  public StoredRun with(List<Observation> others) {
    return new StoredRun(path, run, environment, others, torn, source);
  }

  /** Returns whether a run holds only crash results and no observations. */
  public static boolean ofCrashesOnly(Path directory) {
    return Files.exists(directory.resolve(CRASHES))
        && !Files.exists(directory.resolve(RunDirectory.OBSERVATIONS));
  }

  /** Returns whether a run is a crash test, even one that measured the cost of a driver too. */
  static boolean ofCrashTest(Path directory) {
    try {
      return ofCrashesOnly(directory)
          || (Files.exists(directory.resolve(CRASHES))
              && RunDirectory.open(directory).run().profile().has(DRIVER_COST));
    } catch (ResultsException _) {
      return false; // reading it will report the error
    }
  }

  /**
   * Returns the run at a path, or else the runs in its subdirectories, or else the files of JMH in
   * it, oldest first. Other entries are skipped; an unreadable run is an error.
   *
   * @throws ResultsException if there is no run at all, or one cannot be read
   */
  public static List<StoredRun> oneOrAllUnder(Path directory) {
    if (!Files.isDirectory(directory) || RunDirectory.isRun(directory)) {
      return List.of(inPlace(directory));
    }
    List<Path> runs =
        RunDirectory.entries(
            directory, entry -> RunDirectory.isRun(entry) && !ofCrashesOnly(entry));
    if (runs.isEmpty()) {
      List<StoredRun> jmh = JmhFolder.entries(directory).stream().map(StoredRun::inPlace).toList();
      if (jmh.isEmpty()) {
        throw new ResultsException(directory, "holds no run");
      }
      return JmhFolder.runs(directory, jmh, new HashSet<>());
    }
    return runs.stream()
        .map(StoredRun::inPlace)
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
      return Optional.ofNullable(failedAsAWhole());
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

  /** Returns whether it was read from JMH's own JSON. */
  public boolean fromJmh() {
    return JmhRun.isProfile(run.profile());
  }

  /** Returns a text that is equal only for copies of a run. Different runs may have one id. */
  public String identity() {
    return fromJmh() ? JmhRun.digest(run) : run.startedAt() + " " + run.id();
  }

  public String profileHash() {
    return ProfileHash.of(run.profile());
  }
}
