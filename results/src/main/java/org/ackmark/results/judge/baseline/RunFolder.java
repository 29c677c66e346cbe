package org.ackmark.results.judge.baseline;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.RunLabel;
import org.ackmark.results.judge.watch.WatchResult;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.store.JmhFolder;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhRun;

/**
 * A plain directory of runs or of JMH's files, read as if a job had promoted each of them in turn.
 * All of them belong to every baseline name. Other files, hidden directories and the results of
 * {@code crash} and {@code watch} are silently ignored. Not thread-safe.
 */
public final class RunFolder implements Baselines {
  private static final int MAX_NAMED = 3;

  private final Path root;
  private final List<StoredRun> runs = new ArrayList<>();
  private final Map<String, String> leftOut = new LinkedHashMap<>();
  private final List<ResultsException> unusable = new ArrayList<>();
  private final SortedSet<String> unorderedDays = new TreeSet<>();

  private RunFolder(Path root, Function<Path, StoredRun> reader) {
    this.root = root;
    Set<Path> unordered = new HashSet<>();
    Set<String> seen = new HashSet<>();
    for (StoredRun run : oldestFirst(reader, unordered)) {
      boolean unknown = unordered.contains(run.path());
      if (unknown && JmhRun.dateIn(run.path()).isEmpty()) {
        String reason = "as old as other files; put a date or number in its name";
        leaveOut(run.path(), reason);
        unusable.add(new ResultsException(run.path(), "its order is unknown: it is " + reason));
      } else if (!seen.add(run.identity())) {
        leaveOut(run.path(), "the directory contains this run twice");
      } else if (run.observations().stream().allMatch(o -> o.arm() != null)) {
        leaveOut(run.path(), "contains only a comparison of builds");
      } else if (!run.run().claimsFigures()) {
        leaveOut(run.path(), "its profile is too short to measure performance");
      } else {
        runs.add(run);
        if (unknown) {
          unorderedDays.add(RunLabel.day(run.run()));
        }
      }
    }
  }

  /**
   * Reads a directory for a history, which leaves out what can't be read. Its runs can't be matched
   * with other copies of them; see {@link StoredRun#skim}.
   *
   * @throws ResultsException if there is no such directory, or no run in it
   */
  public static RunFolder skimmed(Path root) {
    return new RunFolder(root, StoredRun::skim);
  }

  static RunFolder whole(Path root) {
    RunFolder folder = new RunFolder(root, StoredRun::inPlace);
    if (!folder.unusable.isEmpty()) {
      throw folder.unusable.getFirst();
    }
    return folder;
  }

  /** Returns whether a directory has runs or files of JMH directly in it. */
  public static boolean holdsRuns(Path root) {
    return Files.isDirectory(root)
        && !RunDirectory.isRun(root)
        && (StoredRun.isJmh(root)
            || subdirectories(root).stream()
                .anyMatch(it -> RunDirectory.isRun(it) || StoredRun.isJmh(it)));
  }

  /** Returns its only run if it has one of JMH without a date, which is a base and no series. */
  public Optional<StoredRun> singleResult() {
    return runs.size() == 1
            && runs.getFirst().fromJmh()
            && JmhFolder.entries(root).stream().allMatch(it -> JmhRun.dateIn(it).isEmpty())
        ? Optional.of(runs.getFirst())
        : Optional.empty();
  }

  @Override
  public Path root() {
    return root;
  }

  @Override
  public Optional<Baseline> of(StoredRun run, String name) {
    return new RunSeries(runs).of(run);
  }

  @Override
  public Optional<String> whyNewSeries(StoredRun run, String name) {
    return of(run, name).isPresent()
        ? Optional.empty()
        : Succession.nearest(run, series()).flatMap(Succession::obstacle);
  }

  @Override
  public List<Baseline> series() {
    return new RunSeries(runs).latest();
  }

  @Override
  public Stream<StoredRun> runs(String name) {
    return runs.stream();
  }

  /** The run must be in the directory already, because only the user adds files to it. */
  @Override
  public Path accept(StoredRun run, String name, List<Point> benchmarks) {
    StoredRun own =
        runs.stream()
            .filter(it -> Baseline.identity(it).equals(Baseline.identity(run)))
            .findFirst()
            .orElseThrow(() ->
                new ResultsException(
                    root,
                    "is a plain directory that lacks this run; first add the files of %s to it, as your job does"
                        .formatted(run.source())));
    List<StoredRun> series = of(own, name).orElseThrow().runs();
    AcceptedFile.add(own.path(), benchmarks, series);
    return own.path();
  }

  @Override
  public Map<String, String> leftOut() {
    return Collections.unmodifiableMap(leftOut);
  }

  @Override
  public Optional<String> unknownOrder() {
    List<String> days = List.copyOf(unorderedDays).reversed();
    return days.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the order of the runs of %s is unknown, so the verdict may be wrong; put the time into their names, as in %sT15-00.json"
                .formatted(Phrases.first(MAX_NAMED, ", ", days), days.getFirst()));
  }

  private List<StoredRun> oldestFirst(Function<Path, StoredRun> reader, Set<Path> unordered) {
    List<StoredRun> own = new ArrayList<>();
    List<StoredRun> jmh = new ArrayList<>();
    Set<Path> ofJmh = new HashSet<>(JmhFolder.entries(root));
    for (Entry entry :
        entries(ofJmh).parallelStream().map(it -> entry(it, ofJmh.contains(it), reader)).toList()) {
      if (entry.run != null) {
        (ofJmh.contains(entry.path) ? jmh : own).add(entry.run);
      } else {
        leaveOut(entry.path, entry.problem);
        Stream.ofNullable(entry.error).forEach(unusable::add);
      }
    }
    own.sort(
        Comparator.comparing((StoredRun run) -> run.run().startedAt())
            .thenComparing(run -> run.run().id()));
    own.addAll(JmhFolder.runs(root, jmh, unordered));
    return own;
  }

  /** A run, or else why it can't be used. */
  private record Entry(Path path, StoredRun run, String problem, ResultsException error) {}

  private static Entry entry(Path path, boolean jmh, Function<Path, StoredRun> reader) {
    try {
      if (!jmh && !RunDirectory.isRun(path)) {
        return new Entry(path, null, "has no " + RunDirectory.RUN, null);
      }
      if (!jmh && RunDirectory.open(path).run().status() == RunStatus.INTERRUPTED) {
        return new Entry(path, null, "interrupted, or still running", null);
      }
      return new Entry(path, reader.apply(path), null, null);
    } catch (ResultsException e) {
      return new Entry(path, null, e.shortMessage(), e);
    }
  }

  private void leaveOut(Path entry, String reason) {
    leftOut.put(entry.getFileName().toString(), reason);
  }

  private SortedSet<Path> entries(Set<Path> ofJmh) {
    if (!Files.isDirectory(root)) {
      throw new ResultsException(
          root, Files.exists(root) ? "not a directory" : "no such directory");
    }
    if (RunDirectory.isRun(root)) {
      throw new ResultsException(
          root, "is a single run; specify a directory that contains several runs");
    }
    SortedSet<Path> entries = new TreeSet<>(ofJmh);
    entries.addAll(subdirectories(root));
    if (entries.isEmpty()) {
      throw new ResultsException(root, "holds no run");
    }
    return entries;
  }

  private static List<Path> subdirectories(Path root) {
    return RunDirectory.entries(
        root,
        entry ->
            Files.isDirectory(entry)
                && !entry.getFileName().toString().startsWith(".")
                && !StoredRun.ofCrashesOnly(entry)
                && !WatchResult.isIn(entry));
  }
}
