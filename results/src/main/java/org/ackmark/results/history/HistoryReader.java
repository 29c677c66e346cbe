package org.ackmark.results.history;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import org.ackmark.results.Metric;
import org.ackmark.results.Observation;
import org.ackmark.results.Parameters;
import org.ackmark.results.Point;
import org.ackmark.results.ResultsException;
import org.ackmark.results.Run;
import org.ackmark.results.RunStatus;
import org.ackmark.results.files.JmhFolder;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.jmh.JmhSettings;
import org.ackmark.results.summary.Groups;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.watch.WatchResult;

/**
 * Reads a directory of benchmark runs into time series. Each run is a subdirectory or a file of
 * JMH. If a run cannot be used, the reason is recorded. Other files, hidden directories and the
 * results of {@code ackmark crash} and {@code ackmark watch} are silently ignored. Not thread-safe.
 */
final class HistoryReader {
  private final Metric asked;
  private final Map<Key, List<Session>> sessions = new LinkedHashMap<>();
  private final Map<Key, String> profileNames = new LinkedHashMap<>();
  private final List<LeftOut> leftOut = new ArrayList<>();
  private final Map<Point, Parameters> jmhSettings = new HashMap<>(); // of the latest run

  private HistoryReader(Metric asked) {
    this.asked = asked;
  }

  /** The properties that all sessions of one series share. */
  private record Key(
      String fingerprint, int methodVersion, String profileHash, Point point, Metric metric) {}

  /** Reads the history of a metric; null stands for the one that the profile declares. */
  static History read(Path folder, Metric asked) {
    HistoryReader reader = new HistoryReader(asked);
    List<StoredRun> runs = reader.runs(folder);
    // A job that always writes to one directory gives all its runs the same id.
    boolean idsDiffer = runs.stream().map(run -> run.run().id()).distinct().count() == runs.size();
    for (StoredRun run : runs) {
      reader.add(
          run,
          idsDiffer && Files.exists(run.path().resolve(RunDirectory.RUN))
              ? run.run().id()
              : run.path().getFileName().toString());
    }
    List<Series> series =
        reader.sessions.entrySet().stream()
            .map(entry -> reader.series(entry.getKey(), entry.getValue()))
            .toList();
    return new History(series, reader.leftOut);
  }

  /** Returns the runs that can be used, oldest first. */
  private List<StoredRun> runs(Path folder) {
    List<StoredRun> runs = new ArrayList<>();
    List<StoredRun> jmh = new ArrayList<>();
    Set<Path> ofJmh = new HashSet<>(JmhFolder.entries(folder));
    for (Path entry : entries(folder, ofJmh)) {
      try {
        if (ofJmh.contains(entry)) {
          jmh.add(StoredRun.inPlace(entry));
        } else if (!Files.exists(entry.resolve(RunDirectory.RUN))) {
          leaveOut(entry, "has no " + RunDirectory.RUN);
        } else if (RunDirectory.open(entry).run().status() == RunStatus.INTERRUPTED) {
          leaveOut(entry, "interrupted, or still running");
        } else {
          runs.add(StoredRun.read(entry));
        }
      } catch (ResultsException e) {
        leaveOut(entry, e.shortMessage());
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

  private void add(StoredRun stored, String name) {
    List<Observation> own = stored.observations().stream().filter(o -> o.arm() == null).toList();
    if (own.isEmpty()) {
      leftOut.add(new LeftOut(name, null, "contains only a comparison of builds"));
    }
    if (!stored.run().claimsFigures()) {
      leftOut.add(new LeftOut(name, null, "its profile is too short to measure performance"));
      return;
    }
    String hash = stored.profileHash(); // once, because a profile lists every benchmark
    Groups.by(own, Observation::point).values().forEach(blocks -> add(stored, name, hash, blocks));
  }

  private void add(StoredRun stored, String name, String hash, List<Observation> blocks) {
    Summary summary = Summary.of(blocks).getFirst();
    Metric metric = asked == null ? stored.run().primaryMetric(summary.point()) : asked;
    Run run = stored.run();
    OptionalDouble value = metric.of(summary.cost(), summary.latency(), summary.metrics());
    if (value.isEmpty()) {
      leftOut.add(new LeftOut(name, summary.point().title(), why(summary, metric)));
      return;
    }
    String machine = stored.environment().fingerprint();
    Key key = new Key(machine, run.methodVersion(), hash, summary.point(), metric);
    profileNames.put(key, run.profileName());
    String note =
        summary.point().jmhMode().isPresent()
            ? changedSettings(blocks.getFirst().knobs(), summary.point())
            : note(run, summary);
    sessions
        .computeIfAbsent(key, _ -> new ArrayList<>())
        .add(session(run, name, summary, value.getAsDouble(), note));
  }

  /** Returns what has changed since the last run of a JMH benchmark, such as the JDK; or null. */
  private String changedSettings(Parameters now, Point point) {
    Parameters before = jmhSettings.put(point, now);
    List<String> changes = before == null ? List.of() : JmhSettings.changes(before, now);
    return changes.isEmpty() ? null : String.join("; ", changes);
  }

  private static Session session(Run run, String name, Summary summary, double value, String note) {
    Run.Git git = run.measuredGit();
    return new Session(
        name,
        run.startedAt(),
        git == null ? null : git.commit(),
        value,
        summary.used(),
        summary.unreliable(),
        note,
        List.of());
  }

  /**
   * Returns the caveat for a session, or null. The points that a failed run did measure are used.
   */
  private static String note(Run run, Summary summary) {
    if (summary.unreliable()) {
      return String.join("; ", summary.reasons());
    }
    return run.status() == RunStatus.FAILED ? "the run failed: " + run.reason() : null;
  }

  private static String why(Summary summary, Metric metric) {
    return summary.measured()
        ? metric.label() + " was not measured"
        : "nothing was measured: " + String.join("; ", summary.reasons());
  }

  private Series series(Key key, List<Session> sessions) {
    return new Series(
        key.fingerprint,
        key.methodVersion,
        profileNames.get(key),
        key.profileHash,
        key.point,
        key.metric.label(),
        key.metric.higherIsBetter(),
        sessions,
        List.of(),
        List.of());
  }
}
