package org.ackmark.results.judge.baseline;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.Acceptance;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.PointName;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.DurableFile;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.json.JsonReader;

/**
 * The file in a stored run which says that a person accepted its level. Each line is the {@link
 * PointName} of a benchmark. An empty file stands for all. A plain file of JMH has it beside
 * itself, as in {@code 2026-01-31.json.accepted}.
 */
final class AcceptedFile {
  private static final String NAME = "accepted";

  /** Version 1.3.0 accepted a run only for its own CPU, and its acceptances lack this file. */
  private static final String ALL_CPUS = "accepted-for-all-cpus";

  private AcceptedFile() {}

  /** Returns whether a run's acceptance counts for its whole {@link CpuPool}. */
  static boolean isForAllCpus(Path run) {
    return Files.exists(run.resolve(ALL_CPUS));
  }

  static boolean exists(Path run) {
    return Files.exists(file(run));
  }

  /** Returns the acceptances in a series of runs. */
  static List<Acceptance> of(List<StoredRun> runs) {
    return IntStream.range(0, runs.size())
        .boxed()
        .flatMap(i -> read(runs.get(i).path()).map(it -> new Acceptance(i, it)).stream())
        .toList();
  }

  private static Optional<Set<String>> read(Path run) {
    Path file = file(run);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    List<String> lines =
        new String(JsonReader.textOf(file), StandardCharsets.UTF_8)
            .lines()
            .map(String::strip)
            .toList();
    // Any other line is a person's remark.
    return Optional.of(
        lines.stream().filter(it -> it.contains("/variant=")).collect(Collectors.toSet()));
  }

  /**
   * Accepts a run of a series for some benchmarks, or for all if there are none. Durable on return.
   */
  static void add(Path run, List<Point> benchmarks, List<StoredRun> series) {
    Set<String> names = benchmarks.stream().map(PointName::of).collect(Collectors.toSet());
    if (RunDirectory.isRun(run)) {
      DurableFile.replace(run.resolve(ALL_CPUS), "");
    }
    add(run, names);
    // A later acceptance would overrule this one.
    series.stream()
        .dropWhile(it -> !it.path().equals(run))
        .skip(1)
        .forEach(later -> remove(later, names));
  }

  private static Path file(Path run) {
    return Files.isDirectory(run)
        ? run.resolve(NAME)
        : run.resolveSibling(run.getFileName() + "." + NAME);
  }

  private static void add(Path run, Set<String> benchmarks) {
    Set<String> before = read(run).orElse(benchmarks);
    boolean all = benchmarks.isEmpty() || before.isEmpty();
    write(run, Stream.concat(before.stream(), benchmarks.stream()).filter(_ -> !all).toList());
  }

  /** Takes back the acceptance of benchmarks, or of all if there are none. */
  private static void remove(StoredRun run, Set<String> benchmarks) {
    List<String> left =
        read(run.path()).stream()
            .flatMap(own ->
                own.isEmpty()
                    ? run.observations().stream().map(it -> PointName.of(it.point()))
                    : own.stream())
            .filter(it -> !benchmarks.isEmpty() && !benchmarks.contains(it))
            .toList();
    try {
      if (left.isEmpty()) {
        Files.deleteIfExists(file(run.path()));
      } else {
        write(run.path(), left);
      }
    } catch (IOException e) {
      throw ResultsException.unwritable(run.path(), e);
    }
  }

  private static void write(Path run, List<String> benchmarks) {
    String lines =
        benchmarks.stream().distinct().sorted().map(it -> it + "\n").collect(Collectors.joining());
    DurableFile.replace(file(run), lines);
  }
}
