package org.ackmark.results.compare;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.Observation;
import org.ackmark.results.Point;
import org.ackmark.results.ResultsException;
import org.ackmark.results.files.JmhFolder;
import org.ackmark.results.files.StoredRun;
import org.ackmark.results.jmh.JmhRun;
import org.ackmark.results.json.JsonReader;
import org.ackmark.results.text.Phrases;

/**
 * The files of JMH from a job that has measured two builds in turns. Its directories {@code base}
 * and {@code candidate} have a file for each round, and may name their commit in a file {@code
 * commit}. Immutable.
 */
public record JmhRounds(Path folder, List<StoredRun> base, List<StoredRun> candidate) {
  private static final String BASE = "base";
  private static final String CANDIDATE = "candidate";
  private static final int MAX_NAMED = 3;

  // A job looks after each of up to 20 rounds. A slow suite gets only the first look.
  private static final double FIRST_LOOK = 0.975;
  private static final double LATER_LOOK = 0.996;

  public static boolean areIn(Path folder) {
    return Stream.of(BASE, CANDIDATE).allMatch(it -> Files.isDirectory(folder.resolve(it)))
        && !StoredRun.isJmh(folder);
  }

  /**
   * Reads both builds.
   *
   * @throws ResultsException if one has no file of JMH, or a file can't be read
   */
  public static JmhRounds read(Path folder) {
    return new JmhRounds(folder, rounds(folder.resolve(BASE)), rounds(folder.resolve(CANDIDATE)));
  }

  private static List<StoredRun> rounds(Path folder) {
    List<StoredRun> rounds = JmhFolder.entries(folder).stream().map(StoredRun::inPlace).toList();
    if (rounds.isEmpty()) {
      throw new ResultsException(folder, "holds no file of JMH");
    }
    return rounds;
  }

  /** Compares the builds. A benchmark that the base lacks can't have become slower. */
  public Comparison compared(Margins margins) {
    Set<Point> known = points(base).collect(Collectors.toSet());
    List<String> added =
        points(candidate).filter(it -> !known.contains(it)).map(Point::title).distinct().toList();
    Comparison all =
        JmhComparison.of(
            base,
            candidate.stream().map(it -> only(known, it)).toList(),
            margins,
            base.size() <= SessionComparison.MIN_RUNS ? FIRST_LOOK : LATER_LOOK);
    Stream<String> note =
        Stream.of("new, and not judged: " + Phrases.first(MAX_NAMED, ", ", added))
            .filter(_ -> !added.isEmpty());
    return all.with()
        .design(all.design() == Design.SESSIONS ? Design.PAIRED_BLOCKS : all.design())
        .base(named(BASE))
        .candidate(named(CANDIDATE))
        .notes(
            Stream.concat(note, all.notes().stream().filter(it -> !it.startsWith(JmhRun.CAVEAT)))
                .toList())
        .build();
  }

  private static Stream<Point> points(List<StoredRun> rounds) {
    return rounds.stream().flatMap(it -> it.observations().stream()).map(Observation::point);
  }

  private static StoredRun only(Set<Point> points, StoredRun run) {
    List<Observation> kept =
        run.observations().stream().filter(it -> points.contains(it.point())).toList();
    return new StoredRun(run.path(), run.run(), run.environment(), kept, false);
  }

  private Side named(String build) {
    List<String> commits =
        Stream.of(folder.resolve(build).resolve("commit"))
            .filter(Files::exists)
            .map(it -> new String(JsonReader.textOf(it), StandardCharsets.UTF_8).strip())
            .toList();
    return new Side(build, List.of(build), commits);
  }
}
