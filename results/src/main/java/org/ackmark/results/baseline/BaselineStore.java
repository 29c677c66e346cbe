package org.ackmark.results.baseline;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.Observation;
import org.ackmark.results.Parameters;
import org.ackmark.results.Point;
import org.ackmark.results.PointName;
import org.ackmark.results.ResultsException;
import org.ackmark.results.RunStatus;
import org.ackmark.results.Status;
import org.ackmark.results.compare.Margin;
import org.ackmark.results.compare.Margins;
import org.ackmark.results.files.DurableFile;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.json.JsonReader;

/**
 * Stores baselines under {@code <fingerprint>_<profile hash>/<name>/<run>/}, so that different
 * machines can share one directory. Copies only the files that a comparison needs. Errors are
 * reported as {@link ResultsException}. Not thread-safe, and two processes must not add runs
 * concurrently.
 *
 * <p>Optional files in a run's copy record what happened at its promotion. {@code follows} names
 * the directory of the machine and profile whose series the run continues. {@code order} has one
 * byte for each run of the same time that was promoted before it. See also {@link AcceptedFile}.
 */
public final class BaselineStore {
  private static final List<String> COPIED =
      List.of("run.json", "environment.json", "doctor.json", "probe.json", "observations.jsonl");

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,60}");

  private static final Pattern SETUP = Pattern.compile("[A-Za-z0-9-]+_[A-Za-z0-9]+");
  private static final String FOLLOWS = "follows";
  private static final String ORDER = "order";
  private static final int MAX_ID_LENGTH = 100;

  final Path root;
  private final Map<Path, StoredRun> alreadyRead = new ConcurrentHashMap<>();
  private final Map<Point, Point> points = new ConcurrentHashMap<>();
  private final Map<Parameters, Parameters> knobs = new ConcurrentHashMap<>();

  /** Uses the given directory, which need not exist yet. */
  public BaselineStore(Path root) {
    this.root = root;
  }

  /**
   * Copies a run into a baseline, without accepting its level. Rejects a run that is incomplete,
   * failed or already there.
   */
  public Path promote(StoredRun run, String name) {
    requireName(name);
    requireValid(run);
    Optional<Path> copy = copyOf(run, name);
    if (copy.isPresent()) {
      throw new ResultsException(copy.get(), "is already in the baseline");
    }
    return copy(run, name);
  }

  /** Accepts a run for the benchmarks that fail by the default margin. */
  public Path accept(StoredRun run, String name) {
    return accept(
        run, name, new BaselineGate(this, name, "").toAccept(run, Margins.all(Margin.DEFAULT)));
  }

  /**
   * Makes a run the level of some benchmarks, or of all if there are none. Copies it unless it is
   * there already.
   */
  public Path accept(StoredRun run, String name, List<Point> benchmarks) {
    requireName(name);
    requireValid(run);
    Path copy = copyOf(run, name).orElseGet(() -> copy(run, name));
    Set<String> names = benchmarks.stream().map(PointName::of).collect(Collectors.toSet());
    AcceptedFile.add(copy, names);
    // A later acceptance would overrule this one.
    stored(setup(run), name, run.run().methodVersion()).stream()
        .dropWhile(it -> !it.path().equals(copy))
        .skip(1)
        .forEach(later -> AcceptedFile.remove(later, names));
    return copy;
  }

  /**
   * Returns the baseline of that name for a run's machine, profile and method version, or else the
   * one that the run continues (see {@link Succession}); empty if the run starts a new series.
   */
  public Optional<Baseline> of(StoredRun run, String name) {
    requireName(name);
    return read(setup(run), name, run.run().methodVersion(), Instant.MAX)
        .or(() -> Succession.nearest(run, named(name)).flatMap(Succession::continued));
  }

  /**
   * Returns each benchmark of a run as it was stored last, with the guarantee that it had then. All
   * series of that name count, because another guarantee starts a new series.
   */
  public List<Point> latestPoints(StoredRun run, String name) {
    requireName(name);
    Map<List<Object>, Point> latest = new HashMap<>();
    setups().stream()
        .filter(_ -> !run.fromJmh()) // it has no guarantee, and reading is slow
        .flatMap(setup -> stored(setup, name).stream())
        .filter(other -> !other.run().startedAt().isAfter(run.run().startedAt()))
        .sorted(Comparator.comparing(other -> other.run().startedAt()))
        .flatMap(other -> other.observations().stream())
        .forEach(each -> latest.put(benchmark(each.point()), each.point()));
    return run.observations().stream()
        .flatMap(each -> Stream.ofNullable(latest.get(benchmark(each.point()))))
        .distinct()
        .toList();
  }

  private static List<Object> benchmark(Point point) {
    return List.of(point.benchmark(), point.variant(), point.params());
  }

  /** Returns why a run does not continue the nearest other baseline; empty if it does, or none. */
  Optional<String> whyNewSeries(StoredRun run, String name) {
    List<Baseline> others = new ArrayList<>(named(name));
    others.removeIf(each ->
        setup(each).equals(setup(run)) && each.methodVersion() == run.run().methodVersion());
    return Succession.nearest(run, others).flatMap(Succession::obstacle);
  }

  /** Returns all baselines, in the order of their directories and method versions. */
  public List<Baseline> all() {
    List<Baseline> all = new ArrayList<>();
    for (String setup : setups()) {
      folders(root.resolve(setup))
          .forEach(set -> all.addAll(versions(setup, set.getFileName().toString())));
    }
    return all;
  }

  /** Returns whether the directory holds baselines, and not runs. */
  public boolean exists() {
    return setups().stream()
        .filter(SETUP.asMatchPredicate())
        .map(root::resolve)
        .filter(setup -> !Files.exists(setup.resolve(RunDirectory.RUN)))
        .flatMap(setup -> folders(setup).stream())
        .flatMap(name -> folders(name).stream())
        .anyMatch(run -> Files.exists(run.resolve(RunDirectory.RUN)));
  }

  private List<Baseline> named(String name) {
    return setups().stream().flatMap(setup -> versions(setup, name).stream()).toList();
  }

  private List<String> setups() {
    return folders(root).stream()
        .map(folder -> folder.getFileName().toString())
        .filter(setup -> setup.contains("_"))
        .toList();
  }

  private List<Baseline> versions(String setup, String name) {
    return stored(setup, name).stream()
        .map(run -> run.run().methodVersion())
        .distinct()
        .sorted()
        .flatMap(method -> read(setup, name, method, Instant.MAX).stream())
        .toList();
  }

  /**
   * Reads the runs that began before {@code end}. A predecessor counts only up to the first run of
   * its successor, because it may live on as the baseline of another machine.
   */
  private Optional<Baseline> read(String setup, String name, int method, Instant end) {
    List<StoredRun> own =
        stored(setup, name, method).stream()
            .filter(run -> run.run().startedAt().isBefore(end))
            .toList();
    if (own.isEmpty()) {
      return Optional.empty();
    }
    Optional<Baseline> before =
        follows(own).flatMap(other -> read(other, name, method, own.getFirst().run().startedAt()));
    List<StoredRun> runs = new ArrayList<>(before.map(Baseline::runs).orElse(List.of()));
    runs.addAll(own);

    String[] hashes = setup.split("_", 2);
    return Optional.of(new Baseline(name, hashes[0], hashes[1], runs, AcceptedFile.of(runs)));
  }

  private static Optional<String> follows(List<StoredRun> runs) {
    return runs.stream()
        .map(run -> run.path().resolve(FOLLOWS))
        .filter(Files::exists)
        .findFirst()
        .map(BaselineStore::setupIn);
  }

  private static String setupIn(Path file) {
    String setup = new String(JsonReader.textOf(file), StandardCharsets.UTF_8).strip();
    if (!SETUP.matcher(setup).matches()) {
      throw new ResultsException(
          file, "does not name a baseline's directory; restore or delete it");
    }
    return setup;
  }

  private List<StoredRun> stored(String setup, String name, int method) {
    return stored(setup, name).stream().filter(run -> run.run().methodVersion() == method).toList();
  }

  /** Returns the runs in a baseline's folder, oldest first, and each only once. */
  private List<StoredRun> stored(String setup, String name) {
    List<StoredRun> runs =
        folders(root.resolve(setup).resolve(name)).parallelStream()
            .filter(
                it -> Files.exists(it.resolve(RunDirectory.RUN)) && !StoredRun.ofCrashesOnly(it))
            .map(it -> alreadyRead.computeIfAbsent(it, this::used))
            .collect(Collectors.toCollection(ArrayList::new));
    Set<Object> seen = new HashSet<>();
    runs.removeIf(run -> !seen.add(Baseline.identity(run)));
    runs.sort(
        Comparator.comparing((StoredRun run) -> run.run().startedAt())
            .thenComparingLong(run -> run.path().resolve(ORDER).toFile().length()));
    return runs;
  }

  /**
   * Reads a run and sets the access time of all its files, because sweepers such as
   * systemd-tmpfiles delete what looks unused. Reading would miss the marks, and leaves no trace
   * under noatime.
   */
  private StoredRun used(Path folder) {
    for (Path file : RunDirectory.entries(folder, Files::isRegularFile)) {
      try {
        Files.setAttribute(file, "lastAccessTime", FileTime.from(Instant.now()));
      } catch (IOException _) {
        // a read-only baseline, or another user's, can still judge
      }
    }
    return compact(StoredRun.read(folder));
  }

  /** Shares equal points and settings, which would otherwise be most of a series' memory. */
  private StoredRun compact(StoredRun run) {
    List<Observation> shared =
        run.observations().stream()
            .map(o ->
                o.with()
                    .point(points.computeIfAbsent(o.point(), it -> it))
                    .knobs(knobs.computeIfAbsent(o.knobs(), it -> it))
                    .build())
            .toList();
    return new StoredRun(run.path(), run.run(), run.environment(), shared, run.torn());
  }

  private Optional<Path> copyOf(StoredRun run, String name) {
    return stored(setup(run), name).stream()
        .filter(other -> Baseline.identity(run).equals(Baseline.identity(other)))
        .map(StoredRun::path)
        .findFirst();
  }

  private Path copy(StoredRun run, String name) {
    Optional<String> follows =
        of(run, name)
            .map(BaselineStore::setup)
            .filter(other -> !other.equals(setup(run)))
            .or(() -> follows(stored(setup(run), name, run.run().methodVersion())));
    Path copy = freeFolder(root.resolve(setup(run)).resolve(name), run);
    try {
      Path next = Files.createDirectories(copy.resolveSibling("." + copy.getFileName() + ".next"));
      for (Path leftOver : RunDirectory.entries(next, Files::isRegularFile)) {
        Files.delete(leftOver);
      }
      for (String file : COPIED) {
        Path source = run.path().resolve(file);
        if (Files.exists(source)) {
          DurableFile.replace(next.resolve(file), Files.readAllBytes(source));
        }
      }
      // Every run has the link, so that any of them can be deleted.
      follows.ifPresent(other -> DurableFile.replace(next.resolve(FOLLOWS), other + "\n"));
      long earlier =
          stored(setup(run), name).stream()
              .filter(it -> it.run().startedAt().equals(run.run().startedAt()))
              .count();
      if (earlier > 0) { // the name of a JMH file may give only the day
        DurableFile.replace(next.resolve(ORDER), "+".repeat((int) earlier));
      }
      Files.move(next, copy);
    } catch (IOException e) {
      throw ResultsException.unwritable(copy, e);
    }
    alreadyRead.remove(copy);
    return copy;
  }

  /** Names a copy by its run's id, with a number if needed: a job uses one id every night. */
  private static Path freeFolder(Path baseline, StoredRun run) {
    String id = run.run().id().replaceAll("^\\.|[^A-Za-z0-9._-]", "_");
    String stem = id.substring(0, Math.min(id.length(), MAX_ID_LENGTH));
    Path folder = baseline.resolve(stem);
    for (int number = 2; Files.exists(folder, LinkOption.NOFOLLOW_LINKS); number++) {
      folder = baseline.resolve(stem + "-" + number);
    }
    return folder;
  }

  private static String setup(StoredRun run) {
    return run.environment().fingerprint() + "_" + run.profileHash();
  }

  private static String setup(Baseline baseline) {
    return baseline.fingerprint() + "_" + baseline.profileHash();
  }

  private static List<Path> folders(Path parent) {
    return RunDirectory.entries(
        parent,
        entry -> Files.isDirectory(entry) && !entry.getFileName().toString().startsWith("."));
  }

  private static void requireName(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "name=" + name + ", must be letters, digits, dots, dashes and underscores");
    }
  }

  private static void requireValid(StoredRun run) {
    if (run.run().status() != RunStatus.COMPLETE || run.torn()) {
      throw new ResultsException(
          run.path(), "is not complete, so it cannot be added to a baseline");
    }
    long valid = run.observations().stream().filter(o -> o.status() == Status.OK).count();
    if (2 * valid < run.observations().size()) {
      throw new ResultsException(
          run.path(),
          "only %s of %s observations are valid, so the run cannot be added to a baseline"
              .formatted(valid, run.observations().size()));
    }
  }
}
