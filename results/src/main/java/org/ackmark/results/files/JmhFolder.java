package org.ackmark.results.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.ResultsException;
import org.ackmark.results.Run;
import org.ackmark.results.jmh.JmhResults;
import org.ackmark.results.jmh.JmhRun;
import org.ackmark.results.summary.Groups;

/** Finds the runs in a directory of JMH's result files, and their order. */
public final class JmhFolder {
  /** Files that follow each other faster than this were copied or checked out, not measured. */
  private static final Duration AT_ONCE = Duration.ofSeconds(3);

  private static final Pattern NUMBER = Pattern.compile("\\d{1,20}");

  private JmhFolder() {}

  /** Returns the files of JMH in a directory, or else the subdirectories that hold some. */
  public static List<Path> entries(Path folder) {
    List<Path> files = files(folder);
    return files.isEmpty() ? named(folder, ".*", JmhFolder::holdsFiles) : files;
  }

  /** Returns whether a directory holds files of JMH, and is no run of Ackmark. */
  static boolean holdsFiles(Path folder) {
    return !FoundRun.isRun(folder) && files(folder).stream().anyMatch(JmhResults::areIn);
  }

  /** CSV beside JSON is taken for a copy that says less. */
  private static List<Path> files(Path folder) {
    List<Path> json =
        named(
            folder,
            ".*\\.json",
            it -> Files.isRegularFile(it) && !it.endsWith(StoredRun.ANNOTATIONS));
    return json.isEmpty() ? named(folder, ".*\\.s?csv", JmhResults::areIn) : json;
  }

  private static List<Path> named(Path folder, String pattern, Predicate<Path> wanted) {
    Predicate<Path> visible = it -> it.getFileName().toString().matches("(?!\\.)" + pattern);
    return RunDirectory.entries(folder, visible.and(wanted));
  }

  /** Reads the files of a directory as one run. */
  static StoredRun read(Path folder) {
    return joined(folder, files(folder).stream().map(StoredRun::inPlace).toList())
        .orElseThrow(
            () -> new ResultsException(folder, "not one run: two files share a benchmark"));
  }

  /**
   * Returns the runs that a directory's entries make up, oldest first. Entries that share no
   * benchmark are one run.
   *
   * @param unordered gets each entry whose place neither its name nor its time shows
   */
  public static List<StoredRun> runs(Path folder, List<StoredRun> entries, Set<Path> unordered) {
    Optional<StoredRun> one = entries.size() > 1 ? joined(folder, entries) : Optional.empty();
    List<StoredRun> runs = new ArrayList<>(one.map(List::of).orElse(entries));
    runs.sort(Comparator.comparing(it -> it.run().startedAt()));
    int start = 0;
    for (int end = 1; end <= runs.size(); end++) {
      Instant soon = runs.get(end - 1).run().startedAt().plus(AT_ONCE);
      if (end == runs.size() || runs.get(end).run().startedAt().isAfter(soon)) {
        sortByName(runs.subList(start, end), unordered);
        start = end;
      }
    }
    return runs;
  }

  /** Names show an order if they are equal up to a number, which the hashes of commits are not. */
  private static void sortByName(List<StoredRun> runs, Set<Path> unordered) {
    runs.sort(Comparator.comparing(JmhFolder::padded));
    Groups.by(runs, it -> padded(it).replaceFirst("\\d++(?![a-z]).*", "")).values().stream()
        .filter(alike -> 2 * alike.size() <= runs.size())
        .flatMap(List::stream)
        .filter(it -> JmhRun.dateIn(it.path()).isEmpty())
        .forEach(it -> unordered.add(it.path()));
  }

  /** The final dot puts 1.2 after 1.2-rc1 and before 1.2.1. */
  private static String padded(StoredRun run) {
    String name = run.path().getFileName().toString().replaceFirst("(\\.json|\\.s?csv)?$", ".");
    return NUMBER.matcher(name).replaceAll(it -> "0".repeat(20 - it.group().length()) + "$0");
  }

  private static Optional<StoredRun> joined(Path folder, List<StoredRun> parts) {
    List<Observation> forks = parts.stream().flatMap(it -> it.observations().stream()).toList();
    Set<Point> seen = new HashSet<>();
    if (forks.stream().anyMatch(fork -> fork.block() == 0 && !seen.add(fork.point()))) {
      return Optional.empty();
    }
    Run run = JmhRun.joined(folder, parts.stream().map(StoredRun::run).toList());
    return Optional.of(new StoredRun(folder, run, JmhRun.environment(run), forks, false));
  }
}
