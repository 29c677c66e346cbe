package org.ackmark.results.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.model.Finding;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.ProbePoint;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.model.SchemaVersion;
import org.ackmark.results.model.environment.Environment;
import org.ackmark.results.store.jmh.JmhResults;
import org.ackmark.results.store.jmh.JmhRun;
import org.ackmark.results.store.json.ForkReader;
import org.ackmark.results.store.json.JsonReader;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;
import org.ackmark.results.store.latency.HistogramFiles;
import org.ackmark.results.store.latency.LatencyHistogram;
import org.ackmark.results.store.latency.LatencyInterval;
import org.ackmark.results.store.latency.Timing;

/**
 * Reads and writes the result files of one run. Use {@link #create} or {@link #createAt} for a new
 * run, and {@link #open} for a stored one.
 *
 * <p>Each write redacts sensitive values, replaces the file atomically and syncs it before
 * returning. All errors are reported as {@link ResultsException}. Different threads may access
 * different files concurrently.
 */
public final class RunDirectory {
  public static final String PROBE = "probe.json";

  public static final String OBSERVATIONS = "observations.jsonl";

  public static final String RUN = "run.json";
  public static final String ENVIRONMENT = "environment.json";
  public static final String DOCTOR = "doctor.json";
  private static final String HISTOGRAMS = "histograms";
  private static final String JMH = "jmh.json";
  private static final String NODES = "nodes";
  private static final String OF_NODE = "-" + ENVIRONMENT;

  /** The maximum number of runs that start in the same second. */
  private static final int MAX_ATTEMPTS = 100;

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Path path;
  private final Redactor redactor;
  private final JsonReader reader;

  private RunDirectory(Path path, Redactor redactor, SchemaVersion version) {
    this.path = path;
    this.redactor = redactor;
    this.reader = new JsonReader(version);
  }

  /** Returns a name that sorts by time and shows the profile. Later attempts get a number. */
  private static String name(Instant startedAt, String profileName, int attempt) {
    String profile = profileName.replaceAll("[^A-Za-z0-9._-]+", "-");
    return TIME.format(startedAt) + "-" + profile + (attempt == 1 ? "" : "-" + attempt);
  }

  /** Creates the directory of a run in {@code runs}, named by time and profile. */
  public static RunDirectory create(
      Path runs, Instant startedAt, String profileName, Redactor redactor) {
    try {
      Files.createDirectories(runs);
      for (int attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
        Path path = runs.resolve(name(startedAt, profileName, attempt));
        try {
          return new RunDirectory(Files.createDirectory(path), redactor, SchemaVersion.CURRENT);
        } catch (FileAlreadyExistsException _) {
          // another run that started in this second has taken the name
        }
      }
    } catch (IOException e) {
      throw ResultsException.unwritable(runs, e);
    }
    throw new ResultsException(
        runs,
        "cannot create a unique directory name because %s runs began in the same second"
            .formatted(MAX_ATTEMPTS));
  }

  /**
   * Creates the directory at the given path. Rejects one that holds anything but the working files
   * of a run that was killed before it had begun.
   */
  public static RunDirectory createAt(Path path, Redactor redactor) {
    try {
      Files.createDirectories(path);
      try (Stream<Path> entries = Files.list(path)) {
        if (!entries.allMatch(RunDirectory::isTemporary)) {
          throw new ResultsException(path, "not empty: each run needs a new or empty directory");
        }
      }
      return new RunDirectory(path, redactor, SchemaVersion.CURRENT);
    } catch (FileAlreadyExistsException | NotDirectoryException e) {
      throw new ResultsException(path, 0, "not a directory", e);
    } catch (IOException e) {
      throw ResultsException.unwritable(path, e);
    }
  }

  /** Returns whether an entry is a working file, which holds no result. */
  public static boolean isTemporary(Path entry) {
    return entry.getFileName().toString().startsWith(DurableFile.TEMPORARY);
  }

  /** Throws if no file can be created at or below the path. Leaves no file behind. */
  public static void requireWritable(Path path) {
    Path there = path.toAbsolutePath().normalize();
    while (!Files.exists(there) && there.getParent() != null) {
      there = there.getParent();
    }
    if (!Files.isDirectory(there)) {
      throw new ResultsException(there, "not a directory");
    }
    try {
      Files.delete(Files.createTempFile(there, DurableFile.TEMPORARY, ".tmp"));
    } catch (IOException e) {
      throw ResultsException.unwritable(path, e);
    }
  }

  /** Returns whether a path is a directory with a {@code run.json}. */
  public static boolean isRun(Path path) {
    return Files.exists(path.resolve(RUN));
  }

  /** Opens the directory of a run; rejects a schema version that cannot be read. */
  public static RunDirectory open(Path path) {
    if (!Files.isDirectory(path)) {
      throw new ResultsException(
          path,
          Files.exists(path)
              ? "not a directory: specify the results directory of a run"
              : "no such directory");
    }
    if (!Files.isReadable(path)) {
      throw new ResultsException(path, "permission denied");
    }
    if (!isRun(path)) {
      throw new ResultsException(
          path, "no run: " + RUN + " is missing; specify the results directory of a run");
    }
    return new RunDirectory(path, Redactor.none(), JsonReader.version(path.resolve(RUN)));
  }

  /** Opens the directory of a run to resume it; rejects any schema version but the current one. */
  public static RunDirectory reopen(Path path, Redactor redactor) {
    RunDirectory there = open(path);
    SchemaVersion version = there.run().schemaVersion();
    if (!version.equals(SchemaVersion.CURRENT)) {
      throw new ResultsException(
          path.resolve(RUN),
          "the run is read-only: another release stored it in format %s, and this release writes %s"
              .formatted(version, SchemaVersion.CURRENT));
    }
    return new RunDirectory(path, redactor, SchemaVersion.CURRENT);
  }

  public Path path() {
    return path;
  }

  public String id() {
    return path.toAbsolutePath().normalize().getFileName().toString();
  }

  public Path file(String name) {
    return path.resolve(name);
  }

  public boolean exists(String name) {
    return Files.exists(file(name));
  }

  /**
   * Returns the path of the histogram log that an observation names, which need not exist. Runs of
   * releases up to 1.4.0 have it beside their other files.
   *
   * @throws ResultsException if the name leads outside the run
   */
  public static Path histogramLog(Path run, String name) {
    Path file = histogramFile(run, name + ".hlog");
    Path beside = run.resolve(file.getFileName());
    return !Files.exists(file) && Files.exists(beside) ? beside : file;
  }

  private static Path histogramFile(Path run, String name) {
    if (!name.matches("[^/\\p{Cc}]+")) {
      throw new ResultsException(
          run.resolve(OBSERVATIONS), "names a histogram that is not a file of this run");
    }
    return run.resolve(HISTOGRAMS).resolve(name);
  }

  /** Returns the matching entries of this directory, and then those among the histograms. */
  public List<Path> entries(Predicate<Path> wanted) {
    return Stream.of(path, file(HISTOGRAMS)).flatMap(it -> entries(it, wanted).stream()).toList();
  }

  /** Writes {@code run.json}; a run does so when it begins and when it ends. */
  public void write(Run run) {
    write(RUN, run);
  }

  /**
   * Writes a file in {@code nodes/} for each follower, and then {@code environment.json}, with the
   * machine's identity redacted.
   */
  public void write(Environment environment) {
    Redactor hiding = redactor.hiding(environment);
    try {
      for (var follower : environment.followers().entrySet()) {
        Files.createDirectories(file(NODES));
        DurableFile.replace(
            file(NODES + "/" + follower.getKey() + OF_NODE),
            JsonText.pretty(follower.getValue(), hiding));
      }
    } catch (IOException e) {
      throw ResultsException.unwritable(file(NODES), e);
    }
    DurableFile.replace(file(ENVIRONMENT), JsonText.pretty(environment, hiding));
  }

  public void writeFindings(List<Finding> findings) {
    write(DOCTOR, findings);
  }

  /** Writes {@code probe.json}: every probe so far. */
  public void writeProbe(List<ProbePoint> points) {
    write(PROBE, points);
  }

  /**
   * Returns a log that appends to {@code observations.jsonl}. A resumed run must first replace its
   * content.
   */
  public ObservationLog observationLog() {
    return new ObservationLog(file(OBSERVATIONS), redactor);
  }

  /** Writes {@code jmh.json} from the files that the individual JMH runs wrote. */
  public void writeJmh(List<Path> parts) {
    write(JMH, JmhResults.merged(parts));
  }

  /**
   * Writes the latencies of one observation into {@code histograms/}: all intervals to {@code
   * <name>.hlog}, and the distribution of each kind to {@code <name>-service.hgrm} and {@code
   * <name>-response.hgrm}.
   */
  public void writeHistograms(String name, List<LatencyInterval> intervals) {
    Path log = histogramFile(path, name + ".hlog");
    try {
      Files.createDirectory(log.getParent());
      DurableFile.syncDirectory(path);
    } catch (FileAlreadyExistsException _) {
      // an earlier observation has created it
    } catch (IOException e) {
      throw ResultsException.unwritable(log, e);
    }
    DurableFile.replace(log, HistogramFiles.log(intervals));
    for (Timing timing : Timing.values()) {
      LatencyHistogram all = LatencyInterval.merged(intervals, timing);
      if (all.count() > 0) {
        DurableFile.replace(
            log.resolveSibling(name + "-" + timing.label() + ".hgrm"),
            HistogramFiles.percentiles(all));
      }
    }
  }

  public void write(String name, Object value) {
    DurableFile.replace(file(name), JsonText.pretty(value, redactor));
  }

  public Run run() {
    return reader.object(file(RUN), Run.class);
  }

  /** Reads {@code environment.json}. A run from JMH's JSON has none, and gets a stand-in. */
  public Environment environment() {
    if (!exists(ENVIRONMENT) && exists(RUN) && JmhRun.isProfile(run().profile())) {
      return JmhRun.environment(run());
    }
    return reader.object(file(ENVIRONMENT), Environment.class);
  }

  public List<Finding> findings() {
    return reader.list(file(DOCTOR), Finding.class);
  }

  public List<ProbePoint> probe() {
    return reader.list(file(PROBE), ProbePoint.class);
  }

  public <T> T object(String name, Class<T> type) {
    return reader.object(file(name), type);
  }

  public <T> List<T> list(String name, Class<T> type) {
    return reader.list(file(name), type);
  }

  /** Reads {@code observations.jsonl}; rejects one without a complete observation. */
  public JsonReader.Lines<Observation> observations() {
    return nonEmpty(reader.lines(file(OBSERVATIONS), Observation.class));
  }

  /** Like {@link #observations()}, for a run of JMH. */
  JsonReader.Lines<Observation> observations(ForkReader forks) {
    return nonEmpty(forks.lines(file(OBSERVATIONS), reader));
  }

  private JsonReader.Lines<Observation> nonEmpty(JsonReader.Lines<Observation> lines) {
    if (lines.all().isEmpty()) {
      throw new ResultsException(file(OBSERVATIONS), "holds no complete observation");
    }
    return lines;
  }

  /** Reads {@code observations.jsonl}, which may be empty or end in a torn line. */
  public List<Observation> completeObservations() {
    return reader.lines(file(OBSERVATIONS), Observation.class).all();
  }

  /**
   * Reads the histograms of all observations so far, except those that were deleted.
   *
   * @throws ResultsException if one is damaged, or its name leads outside the run
   */
  public void requireIntactHistograms() {
    if (exists(OBSERVATIONS)) {
      completeObservations().stream()
          .filter(observation -> observation.histogram() != null)
          .map(observation -> histogramLog(path, observation.histogram()))
          .filter(Files::exists)
          .forEach(HistogramFiles::readLog);
    }
  }

  /**
   * Returns the matching entries of a directory, sorted by name; none if the directory does not
   * exist.
   */
  public static List<Path> entries(Path folder, Predicate<Path> wanted) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.filter(wanted).sorted().toList();
    } catch (UncheckedIOException e) {
      throw ResultsException.unreadable(folder, e.getCause());
    } catch (IOException e) {
      throw ResultsException.unreadable(folder, e);
    }
  }
}
