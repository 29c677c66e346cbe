package org.ackmark.results.history;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.ackmark.results.Metric;
import org.ackmark.results.ResultsException;
import org.ackmark.results.RunStatus;
import org.ackmark.results.baseline.Baseline;
import org.ackmark.results.baseline.BaselineStore;
import org.ackmark.results.baseline.RunSeries;
import org.ackmark.results.compare.Margins;
import org.ackmark.results.files.JmhFolder;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.watch.WatchResult;

/**
 * Reads a directory of baselines, or of benchmark runs, into time series. Each run is a
 * subdirectory or a file of JMH. If a run cannot be used, the reason is recorded. Other files,
 * hidden directories and the results of {@code ackmark crash} and {@code ackmark watch} are
 * silently ignored. Not thread-safe.
 */
final class HistoryReader {
  private final Set<LeftOut> leftOut = new LinkedHashSet<>();

  private HistoryReader() {}

  /** Reads the history of a metric; null stands for the one that the profile declares. */
  static History read(Path folder, Metric asked, Function<StoredRun, Margins> margins) {
    HistoryReader reader = new HistoryReader();
    BaselineStore store = new BaselineStore(folder);
    boolean stored = store.exists();
    List<StoredRun> runs = stored ? List.of() : reader.runs(folder);
    Function<StoredRun, String> ofFolder = naming(runs);
    List<Series> series = new ArrayList<>();
    List<Baseline> all =
        stored
            ? RunSeries.in(store)
            : RunSeries.of(
                runs.stream().filter(it -> reader.isMeasurement(it, ofFolder.apply(it))).toList());
    for (Baseline each : all) {
      List<String> names =
          distinct(each.runs().stream().map(stored ? naming(each.runs()) : ofFolder).toList());
      boolean ended = RunSeries.hasEnded(each, all);
      new SeriesReader(each, names, asked, margins.apply(each.runs().getLast()))
          .read(stored, reader.leftOut::add)
          .forEach(it -> series.add(ended ? it.withOpenSince(null) : it));
    }
    return new History(series, List.copyOf(reader.leftOut));
  }

  /** A job that always writes to one directory gives all its runs the same id. */
  private static Function<StoredRun, String> naming(List<StoredRun> runs) {
    boolean idsDiffer = runs.stream().map(run -> run.run().id()).distinct().count() == runs.size();
    return run ->
        idsDiffer && Files.exists(run.path().resolve(RunDirectory.RUN))
            ? run.run().id()
            : run.path().getFileName().toString();
  }

  /** The folders of a baseline are numbered anew after each change of machine. */
  private static List<String> distinct(List<String> names) {
    Map<String, Integer> seen = new HashMap<>();
    List<String> distinct = new ArrayList<>();
    for (String name : names) {
      int count = seen.merge(name, 1, Integer::sum);
      distinct.add(count == 1 ? name : name + " (" + count + ")");
    }
    return distinct;
  }

  private boolean isMeasurement(StoredRun run, String name) {
    String reason =
        run.observations().stream().allMatch(o -> o.arm() != null)
            ? "contains only a comparison of builds"
            : run.run().claimsFigures() ? null : "its profile is too short to measure performance";
    if (reason != null) {
      leftOut.add(new LeftOut(name, null, reason));
    }
    return reason == null;
  }

  /** Returns the runs that can be used, oldest first. */
  private List<StoredRun> runs(Path folder) {
    List<StoredRun> runs = new ArrayList<>();
    List<StoredRun> jmh = new ArrayList<>();
    Set<Path> ofJmh = new HashSet<>(JmhFolder.entries(folder));
    for (Entry entry :
        entries(folder, ofJmh).parallelStream().map(it -> entry(it, ofJmh.contains(it))).toList()) {
      if (entry.run == null) {
        leaveOut(entry.path, entry.problem);
      } else {
        (ofJmh.contains(entry.path) ? jmh : runs).add(entry.run);
      }
    }
    Set<Path> unordered = new HashSet<>();
    runs.sort(
        Comparator.comparing((StoredRun run) -> run.run().startedAt())
            .thenComparing(run -> run.run().id()));
    runs.addAll(JmhFolder.runs(folder, jmh, unordered));
    Set<String> seen = new HashSet<>();
    List<StoredRun> distinct = new ArrayList<>();
    for (StoredRun run : runs) {
      if (unordered.contains(run.path())) {
        leaveOut(run.path(), "as old as other files; put a date or number in its name");
      } else if (seen.add(run.identity())) {
        distinct.add(run);
      } else {
        leaveOut(run.path(), "the directory contains this run twice");
      }
    }
    return distinct;
  }

  /** A run, or else why it can't be used. */
  private record Entry(Path path, StoredRun run, String problem) {}

  private static Entry entry(Path path, boolean jmh) {
    try {
      if (!jmh && !Files.exists(path.resolve(RunDirectory.RUN))) {
        return new Entry(path, null, "has no " + RunDirectory.RUN);
      }
      if (!jmh && RunDirectory.open(path).run().status() == RunStatus.INTERRUPTED) {
        return new Entry(path, null, "interrupted, or still running");
      }
      return new Entry(path, StoredRun.skim(path), null);
    } catch (ResultsException e) {
      return new Entry(path, null, e.shortMessage());
    }
  }

  private void leaveOut(Path entry, String reason) {
    leftOut.add(new LeftOut(entry.getFileName().toString(), null, reason));
  }

  private static List<Path> entries(Path folder, Set<Path> ofJmh) {
    if (!Files.isDirectory(folder)) {
      throw new ResultsException(
          folder, Files.exists(folder) ? "not a directory" : "no such directory");
    }
    if (Files.exists(folder.resolve(RunDirectory.RUN))) {
      throw new ResultsException(
          folder, "is a single run; specify a directory that contains several runs");
    }
    List<Path> entries =
        RunDirectory.entries(
            folder,
            entry ->
                ofJmh.contains(entry)
                    || (Files.isDirectory(entry)
                        && !entry.getFileName().toString().startsWith(".")
                        && !StoredRun.ofCrashesOnly(entry)
                        && !WatchResult.isIn(entry)));
    if (entries.isEmpty()) {
      throw new ResultsException(folder, "holds no run");
    }
    return entries;
  }
}
