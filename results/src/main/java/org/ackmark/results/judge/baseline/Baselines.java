package org.ackmark.results.judge.baseline;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.ackmark.results.model.Point;
import org.ackmark.results.store.StoredRun;

/**
 * A directory that holds series of runs: either stored baselines, or plain runs and files of JMH.
 * The gate and the history read both through this interface, so one rule judges them. Errors are
 * reported as {@code ResultsException}.
 */
public sealed interface Baselines permits BaselineStore, RunFolder {
  /**
   * Opens a directory in order to judge or accept a run. If it does not exist, it has no baseline
   * yet. A run that can't be read or ordered is an error, because it may be the reference.
   */
  static Baselines in(Path root) {
    BaselineStore store = new BaselineStore(root);
    return store.exists() || !RunFolder.holdsRuns(root) ? store : RunFolder.whole(root);
  }

  Path root();

  /** Returns the series that a run belongs to or continues; empty if it starts a new one. */
  Optional<Baseline> of(StoredRun run, String name);

  /** Returns why a run does not continue the nearest other series; empty if it does, or none. */
  Optional<String> whyNewSeries(StoredRun run, String name);

  /** Returns all series, except those that another one continues. */
  List<Baseline> series();

  /** Returns those of the {@link #series()} that may have this name. */
  default List<Baseline> series(String name) {
    return series();
  }

  /** Returns the runs of all machines, profiles and methods that have this name. */
  Stream<StoredRun> runs(String name);

  /**
   * Makes a run the reference of some benchmarks, or of all if there are none, and returns its path
   * in this directory. Durable on return.
   */
  Path accept(StoredRun run, String name, List<Point> benchmarks);

  /** Returns why entries of the directory are in no series, by their names. */
  default Map<String, String> leftOut() {
    return Map.of();
  }

  /** Says which runs may be in the wrong order; empty if the order is known. */
  default Optional<String> unknownOrder() {
    return Optional.empty();
  }
}
