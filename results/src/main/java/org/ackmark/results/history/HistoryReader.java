package org.ackmark.results.history;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.ackmark.results.Metric;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.ResultsException;
import org.ackmark.results.Run;
import org.ackmark.results.RunStatus;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.summary.Summary;
import org.ackmark.results.watch.WatchResult;

/**
 * Reads a directory of benchmark runs into time series. Each run is a subdirectory. If a run cannot
 * be used, the reason is recorded. Plain files, hidden directories and the results of {@code
 * ackmark crash} and {@code ackmark watch} are silently ignored. Not thread-safe.
 */
final class HistoryReader {
  private final Metric asked;
  private final Map<Key, List<Session>> sessions = new LinkedHashMap<>();
  private final Map<Key, String> profileNames = new LinkedHashMap<>();
  private final List<LeftOut> leftOut = new ArrayList<>();

  private HistoryReader(Metric asked) {
    this.asked = asked;
  }

  /** The properties that all sessions of one series share. */
  private record Key(
      String fingerprint, int methodVersion, String profileHash, Point point, Metric metric) {}

  /** Reads the history of a metric; null stands for the one that the profile declares. */
  static History read(Path folder, Metric asked) {
    HistoryReader reader = new HistoryReader(asked);
    reader.runs(folder).forEach(reader::add);
    List<Series> series =
        reader.sessions.entrySet().stream()
            .map(entry -> reader.series(entry.getKey(), entry.getValue()))
            .toList();
    return new History(series, reader.leftOut);
  }

  /** Returns the runs that can be used, oldest first. */
  private List<StoredRun> runs(Path folder) {
    List<StoredRun> runs = new ArrayList<>();
    for (Path directory : directories(folder)) {
      try {
        if (!Files.exists(directory.resolve(RunDirectory.RUN))) {
          leaveOut(directory, "has no " + RunDirectory.RUN);
        } else if (RunDirectory.open(directory).run().status() == RunStatus.INTERRUPTED) {
          leaveOut(directory, "interrupted, or still running");
        } else {
          runs.add(StoredRun.read(directory));
        }
      } catch (ResultsException e) {
        leaveOut(directory, e.shortMessage());
      }
    }
    runs.sort(
        Comparator.comparing((StoredRun run) -> run.run().startedAt())
            .thenComparing(run -> run.run().id()));
    return runs;
  }

  private void leaveOut(Path directory, String reason) {
    leftOut.add(new LeftOut(directory.getFileName().toString(), null, reason));
  }

  private static List<Path> directories(Path folder) {
    if (!Files.isDirectory(folder)) {
      throw new ResultsException(
          folder, Files.exists(folder) ? "not a directory" : "no such directory");
    }
    if (Files.exists(folder.resolve(RunDirectory.RUN))) {
      throw new ResultsException(
          folder, "is a single run; specify a directory that contains several runs");
    }
    List<Path> directories =
        RunDirectory.entries(
            folder,
            entry ->
                Files.isDirectory(entry)
                    && !entry.getFileName().toString().startsWith(".")
                    && !StoredRun.ofCrashesOnly(entry)
                    && !WatchResult.isIn(entry));
    if (directories.isEmpty()) {
      throw new ResultsException(folder, "holds no run");
    }
    return directories;
  }

  private void add(StoredRun stored) {
    List<Observation> own = stored.observations().stream().filter(o -> o.arm() == null).toList();
    if (own.isEmpty()) {
      leftOut.add(new LeftOut(stored.run().id(), null, "contains only a comparison of builds"));
    }
    if (!stored.run().claimsFigures()) {
      leftOut.add(
          new LeftOut(stored.run().id(), null, "its profile is too short to measure performance"));
      return;
    }
    for (Summary summary : Summary.of(own)) {
      String variant = summary.point().variant();
      add(stored, summary, asked == null ? stored.run().primaryMetric(variant) : asked);
    }
  }

  private void add(StoredRun stored, Summary summary, Metric metric) {
    Run run = stored.run();
    OptionalDouble value = metric.of(summary.cost(), summary.latency());
    if (value.isEmpty()) {
      leftOut.add(new LeftOut(run.id(), summary.point().title(), why(summary, metric)));
      return;
    }
    Key key =
        new Key(
            stored.environment().fingerprint(),
            run.methodVersion(),
            stored.profileHash(),
            summary.point(),
            metric);
    List<Session> before = sessions.computeIfAbsent(key, _ -> new ArrayList<>());
    if (before.stream().anyMatch(session -> session.run().equals(run.id()))) {
      leftOut.add(
          new LeftOut(run.id(), summary.point().title(), "the directory contains this run twice"));
      return;
    }
    profileNames.put(key, run.profileName());
    before.add(session(run, summary, value.getAsDouble()));
  }

  private static Session session(Run run, Summary summary, double value) {
    return new Session(
        run.id(),
        run.startedAt(),
        run.git() == null ? null : run.git().commit(),
        value,
        summary.used(),
        summary.unreliable(),
        note(run, summary),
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
