package org.ackmark.results.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.model.Run;
import org.ackmark.results.store.jmh.JmhResults;
import org.ackmark.results.store.jmh.JmhRun;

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
   * benchmark are one run if they are all there is, or if their names have the same date.
   *
   * @param unordered gets each run whose place neither its name nor its time shows
   */
  public static List<StoredRun> runs(Path folder, List<StoredRun> entries, Set<Path> unordered) {
    Optional<StoredRun> one = entries.size() > 1 ? joined(folder, entries) : Optional.empty();
    List<StoredRun> sorted = new ArrayList<>(one.map(List::of).orElse(entries));
    sorted.sort(
        Comparator.comparing((StoredRun it) -> it.run().startedAt())
            .thenComparing(JmhFolder::modified));
    // Files that were downloaded one by one may have any times.
    boolean timesAreKept =
        IntStream.range(1, sorted.size()).noneMatch(i -> follows(sorted.get(i - 1), sorted.get(i)));
    List<StoredRun> runs = new ArrayList<>();
    int start = 0;
    for (int end = 1; end <= sorted.size(); end++) {
      Instant soon = sorted.get(end - 1).run().startedAt().plus(AT_ONCE);
      if (end == sorted.size() || sorted.get(end).run().startedAt().isAfter(soon)) {
        runs.addAll(ordered(sorted.subList(start, end), timesAreKept, unordered));
        start = end;
      }
    }
    return joinedByDay(runs, false);
  }

  /**
   * Orders entries of one time by the numbers in their names, or else by when they were written.
   */
  private static List<StoredRun> ordered(
      List<StoredRun> entries, boolean timesAreKept, Set<Path> unordered) {
    List<StoredRun> byName =
        entries.stream().sorted(Comparator.comparing(JmhFolder::padded)).toList();
    int shared = sharedWords(padded(byName.getFirst()), padded(byName.getLast()));
    // Names show an order if they are equal up to a number, which the hashes of commits are not.
    Collection<List<StoredRun>> alike =
        Groups.by(byName, it -> padded(it).substring(shared).replaceFirst("\\d++(?![a-z]).*", ""))
            .values();
    if (entries.stream().anyMatch(it -> day(it).isEmpty())) {
      alike.stream()
          .filter(some -> 2 * some.size() <= entries.size())
          .forEach(some -> some.forEach(it -> unordered.add(it.path())));
      return byName;
    }
    if (alike.size() == 1) {
      return byName;
    }
    List<StoredRun> byTime = joinedByDay(entries, false);
    if (byTime.size() == 1) {
      return joinedByDay(byName, false);
    }
    if (timesAreKept
        && IntStream.range(1, byTime.size())
            .allMatch(i -> follows(byTime.get(i), byTime.get(i - 1)))) {
      return byTime;
    }
    List<StoredRun> guessed = joinedByDay(byName, true);
    guessed.forEach(it -> unordered.add(it.path()));
    return guessed;
  }

  /**
   * Joins each entry with an earlier one of its day that shares no benchmark. The first part's path
   * stands for the run.
   *
   * @param anyEarlier whether other entries may lie between the two
   */
  private static List<StoredRun> joinedByDay(List<StoredRun> entries, boolean anyEarlier) {
    List<List<StoredRun>> runs = new ArrayList<>();
    for (StoredRun entry : entries) {
      runs.stream()
          .skip(anyEarlier ? 0 : Math.max(0, runs.size() - 1))
          .filter(parts -> day(entry).isPresent() && day(entry).equals(day(parts.getFirst())))
          .filter(parts -> shareNothing(Stream.concat(parts.stream(), Stream.of(entry))))
          .findFirst()
          .ifPresentOrElse(
              parts -> parts.add(entry), () -> runs.add(new ArrayList<>(List.of(entry))));
    }
    return runs.stream()
        .map(parts ->
            parts.size() == 1
                ? parts.getFirst()
                : joined(parts.getFirst().path(), parts).orElseThrow())
        .toList();
  }

  /** Returns the length of the whole words with which both names begin, such as {@code jdk21-}. */
  private static int sharedWords(String one, String other) {
    int length = 0;
    for (int i = 0;
        i < Math.min(one.length(), other.length()) && one.charAt(i) == other.charAt(i);
        i++) {
      length = Character.isLetterOrDigit(one.charAt(i)) ? length : i + 1;
    }
    return length;
  }

  private static Optional<LocalDate> day(StoredRun entry) {
    return JmhRun.dateIn(entry.path()).map(it -> LocalDate.ofInstant(it, ZoneOffset.UTC));
  }

  /** Returns whether one entry was written clearly after another. */
  private static boolean follows(StoredRun later, StoredRun earlier) {
    return modified(later).isAfter(modified(earlier).plus(AT_ONCE));
  }

  private static Instant modified(StoredRun entry) {
    return Instant.ofEpochMilli(entry.path().toFile().lastModified());
  }

  private static boolean shareNothing(Stream<StoredRun> parts) {
    Set<Point> seen = new HashSet<>();
    return parts
        .flatMap(it -> it.observations().stream())
        .allMatch(fork -> fork.block() > 0 || seen.add(fork.point()));
  }

  /** The final dot puts 1.2 after 1.2-rc1 and before 1.2.1. */
  private static String padded(StoredRun run) {
    String name = JmhRun.withoutDate(run.path()).replaceFirst("(\\.json|\\.s?csv)?$", ".");
    return NUMBER.matcher(name).replaceAll(it -> "0".repeat(20 - it.group().length()) + "$0");
  }

  private static Optional<StoredRun> joined(Path folder, List<StoredRun> parts) {
    if (!shareNothing(parts.stream())) {
      return Optional.empty();
    }
    List<Observation> forks = parts.stream().flatMap(it -> it.observations().stream()).toList();
    Run run = JmhRun.joined(folder, parts.stream().map(StoredRun::run).toList());
    return Optional.of(new StoredRun(folder, run, JmhRun.environment(run), forks, false));
  }
}
