package org.ackmark.results.judge.baseline;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.model.Status;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.ForkReader;
import org.ackmark.results.store.json.JsonReader;
import org.ackmark.results.store.json.JsonText;
import org.ackmark.results.store.json.Redactor;

/**
 * Stores baselines under {@code <fingerprint>_<profile hash>/<name>/<run>/}, so that different
 * machines can share one directory. Copies only the files that a comparison needs. Errors are
 * reported as {@link ResultsException}. Not thread-safe, but several processes may add runs at
 * once.
 *
 * <p>Optional files in a run's copy record what happened at its promotion. {@code follows} names
 * the directory of the machine and profile whose series the run continues. {@code order} has one
 * byte for each run of the same time that was promoted before it. See also {@link AcceptedFile}.
 */
public final class BaselineStore implements Baselines {
  /** The files of a run that a baseline keeps. */
  public static final List<String> COPIED =
      List.of(
          "run.json",
          "environment.json",
          "doctor.json",
          "probe.json",
          "observations.jsonl",
          "sustained.json");

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,60}");

  private static final Pattern SETUP = Pattern.compile("[A-Za-z0-9-]+_[A-Za-z0-9]+");
  private static final String FOLLOWS = "follows";
  private static final String ORDER = "order";
  private static final int MAX_ID_LENGTH = 100;

  private final Path root;
  private final Map<Path, StoredRun> alreadyRead = new ConcurrentHashMap<>();
  private final ForkReader forks = new ForkReader();

  /** Uses the given directory, which need not exist yet. */
  public BaselineStore(Path root) {
    this.root = root;
  }

  @Override
  public Path root() {
    return root;
  }

  /**
   * Copies a run into a baseline unless it is there already, and returns the copy. That never
   * lowers a reference. A run in which some benchmarks failed is stored for the sake of the others.
   *
   * @throws ResultsException if the run is incomplete, or mostly disturbed
   */
  public Path promote(StoredRun run, String name) {
    requireValid(run, run.run().status() == RunStatus.INTERRUPTED || run.failedAsAWhole() != null);
    return copyOf(run, name).orElseGet(() -> copy(run, name));
  }

  /** Copies the run unless it is there already. It must be complete. */
  @Override
  public Path accept(StoredRun run, String name, List<Point> benchmarks) {
    requireValid(run, run.run().status() != RunStatus.COMPLETE);
    Path copy = promote(run, name);
    AcceptedFile.add(copy, benchmarks, stored(setup(run), name, run.run().methodVersion()));
    return copy;
  }

  /**
   * Returns the baseline of that name for a run's machine, profile and method version, or else the
   * one that the run continues (see {@link Succession}); empty if the run starts a new series.
   */
  @Override
  public Optional<Baseline> of(StoredRun run, String name) {
    requireName(name);
    return read(setup(run), name, run.run().methodVersion(), Instant.MAX)
        .or(() -> Succession.nearest(run, named(name)).flatMap(Succession::continued));
  }

  @Override
  public Stream<StoredRun> runs(String name) {
    requireName(name);
    return setups().stream().flatMap(setup -> stored(setup, name).stream());
  }

  @Override
  public List<Baseline> series() {
    return latest(all());
  }

  @Override
  public List<Baseline> series(String name) {
    return latest(named(name));
  }

  private static List<Baseline> latest(List<Baseline> baselines) {
    return RunSeries.latest(
        baselines.stream()
            .map(all ->
                all.only(
                    it -> it.run().status() != RunStatus.INTERRUPTED && it.run().claimsFigures()))
            .filter(it -> !it.runs().isEmpty())
            .toList());
  }

  @Override
  public Optional<String> whyNewSeries(StoredRun run, String name) {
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
        .filter(setup -> !RunDirectory.isRun(setup))
        .flatMap(setup -> folders(setup).stream())
        .flatMap(name -> folders(name).stream())
        .anyMatch(run -> RunDirectory.isRun(run));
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
    return Optional.of(
        new Baseline(name, hashes[0], hashes[1], runs, AcceptedFile.of(runs)).withLatestNames());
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
            .filter(it -> RunDirectory.isRun(it) && !StoredRun.ofCrashesOnly(it))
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
    return StoredRun.inDirectory(folder, forks);
  }

  /** Returns the copy of a run in a baseline; empty if it was not promoted. */
  public Optional<Path> copyOf(StoredRun run, String name) {
    requireName(name);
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
    Path baseline = root.resolve(setup(run)).resolve(name);
    try {
      Path next = Files.createDirectories(baseline.resolve("." + UUID.randomUUID() + ".next"));
      for (String file : COPIED) {
        Path source = run.path().resolve(file);
        if (Files.exists(source)) {
          DurableFile.replace(next.resolve(file), storable(run, source));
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
      Path copy = moveToFreeName(next, run);
      alreadyRead.remove(copy);
      return copy;
    } catch (IOException e) {
      throw ResultsException.unwritable(baseline, e);
    }
  }

  /** Releases up to 1.4.0 stored more of a JVM's arguments than a copy may hold. */
  private static byte[] storable(StoredRun run, Path file) throws IOException {
    if (file.endsWith("environment.json")) {
      return JsonText.pretty(JsonReader.tree(file), Redactor.patternsOnly())
          .getBytes(StandardCharsets.UTF_8);
    }
    if (file.endsWith(RunDirectory.OBSERVATIONS) && run.fromJmh()) {
      return run.observations().stream()
          .map(it -> JsonText.line(it, Redactor.none()))
          .collect(Collectors.joining())
          .getBytes(StandardCharsets.UTF_8);
    }
    return Files.readAllBytes(file);
  }

  /**
   * Names a copy by its run's id, with a number if needed: a job uses one id every night. Another
   * job may take the name at any time, but a rename never replaces a directory that has files.
   */
  private static Path moveToFreeName(Path next, StoredRun run) throws IOException {
    String id = run.run().id().replaceAll("^\\.|[^A-Za-z0-9._-]", "_");
    String stem = id.substring(0, Math.min(id.length(), MAX_ID_LENGTH));
    for (int number = 1; ; number++) {
      Path copy = next.resolveSibling(number == 1 ? stem : stem + "-" + number);
      try {
        return Files.move(next, copy);
      } catch (FileSystemException e) {
        if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
          throw e;
        }
      }
    }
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

  private static void requireValid(StoredRun run, boolean incomplete) {
    if (incomplete || run.torn()) {
      throw new ResultsException(
          run.path(), "is not complete, so it cannot be added to a baseline");
    }
    long valid = run.observations().stream().filter(o -> o.status() == Status.OK).count();
    long disturbed =
        run.observations().stream().filter(o -> o.status() == Status.DISTURBED).count();
    if (valid == 0 || valid < disturbed) {
      throw new ResultsException(
          run.path(),
          "only %s of %s observations are valid, so the run cannot be added to a baseline"
              .formatted(valid, run.observations().size()));
    }
  }
}
