package org.ackmark.results.judge.compare;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.results.model.Groups;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Point;
import org.ackmark.results.model.ResultsException;
import org.ackmark.results.store.JmhFolder;
import org.ackmark.results.store.StoredRun;
import org.ackmark.results.store.jmh.JmhRun;
import org.ackmark.results.store.json.JsonReader;

/**
 * The files of JMH from a job that measures two builds in turns, with one file of each for a round.
 * A benchmark that is clearly no slower is settled, and need not be in later rounds. Immutable.
 *
 * @param baseCommit null if it is not known, like {@code candidateCommit}
 * @param settled the number of rounds after which each such method was settled, by its full name
 */
public record JmhRounds(
    String baseCommit,
    String candidateCommit,
    List<StoredRun> base,
    List<StoredRun> candidate,
    Map<String, Integer> settled) {
  /** The rounds before the first verdict. */
  public static final int MIN_ROUNDS = UnpairedComparison.MIN_RUNS;

  /** The rounds for which the confidence of the later verdicts suffices. */
  public static final int MAX_ROUNDS = 20;

  private static final String BASE = "base";
  private static final String CANDIDATE = "candidate";
  private static final int MAX_NAMED = 3;

  // A job looks after each round. A slow suite gets only the first look.
  private static final double FIRST_LOOK = 0.975;
  private static final double LATER_LOOK = 0.996;

  /** No later round corrects a benchmark that was settled by luck, so that takes more evidence. */
  private static final double LAST_LOOK = 0.9995;

  private static final double SMALL_LOSS = 1.0 / 3; // of the margin

  public JmhRounds {
    base = List.copyOf(base);
    candidate = List.copyOf(candidate);
    settled = Map.copyOf(settled);
  }

  /** Returns the state before the first round. */
  public static JmhRounds of(String baseCommit, String candidateCommit) {
    return new JmhRounds(baseCommit, candidateCommit, List.of(), List.of(), Map.of());
  }

  public static boolean areIn(Path folder) {
    return Stream.of(BASE, CANDIDATE).allMatch(it -> Files.isDirectory(folder.resolve(it)))
        && !StoredRun.isJmh(folder);
  }

  /**
   * Reads the directories {@code base} and {@code candidate}. Each has a file for every round, and
   * may name its commit in a file {@code commit}.
   *
   * @throws ResultsException if one has no file of JMH, or a file can't be read
   */
  public static JmhRounds read(Path folder) {
    Path base = folder.resolve(BASE);
    Path candidate = folder.resolve(CANDIDATE);
    return new JmhRounds(
        commit(base), commit(candidate), rounds(base), rounds(candidate), Map.of());
  }

  private static List<StoredRun> rounds(Path folder) {
    List<StoredRun> rounds = JmhFolder.entries(folder).stream().map(StoredRun::inPlace).toList();
    if (rounds.isEmpty()) {
      throw new ResultsException(folder, "holds no file of JMH");
    }
    return rounds;
  }

  private static String commit(Path folder) {
    Path file = folder.resolve("commit");
    return Files.exists(file)
        ? new String(JsonReader.textOf(file), StandardCharsets.UTF_8).strip()
        : null;
  }

  /** Returns these rounds and one more. */
  public JmhRounds plus(StoredRun ofBase, StoredRun ofCandidate) {
    return new JmhRounds(
        baseCommit,
        candidateCommit,
        Stream.concat(base.stream(), Stream.of(ofBase)).toList(),
        Stream.concat(candidate.stream(), Stream.of(ofCandidate)).toList(),
        settled);
  }

  /** Returns whether another round is needed for a verdict, and allowed. */
  public boolean needMore(Margins margins) {
    return base.size() < MIN_ROUNDS
        || (base.size() < MAX_ROUNDS && compared(margins).outcome() == Outcome.INCONCLUSIVE);
  }

  /** Returns a copy in which the methods are settled that are no slower with any parameter. */
  public JmhRounds settle(Margins margins) {
    if (base.size() < MIN_ROUNDS) {
      return this;
    }
    Map<String, Integer> all = new HashMap<>(settled);
    Groups.by(compared(margins, LAST_LOOK).judged(), it -> method(it.point()))
        .forEach((method, effects) -> {
          if (effects.stream().allMatch(JmhRounds::isClear)) {
            all.putIfAbsent(method, base.size());
          }
        });
    return new JmhRounds(baseCommit, candidateCommit, base, candidate, all);
  }

  /**
   * A likely gain is measured on, because only a proven one moves the accepted commit. So is a
   * likely loss, whose interval may be narrow by luck.
   */
  private static boolean isClear(Effect effect) {
    return effect.outcome() == Outcome.IMPROVED
        || (effect.outcome() == Outcome.SAME
            && effect.margins() < (effect.worse() ? SMALL_LOSS : 1));
  }

  /** Returns the full names of the methods that the next round must measure; empty for all. */
  public List<String> unsettled() {
    return points(base)
        .map(JmhRounds::method)
        .filter(it -> !settled.isEmpty() && !settled.containsKey(it))
        .distinct()
        .toList();
  }

  /** Returns whether the last round has measured a method that was settled before it. */
  public boolean repeatsSettled() {
    return !unsettled().isEmpty()
        && points(List.of(base.getLast())).map(JmhRounds::method).anyMatch(settled::containsKey);
  }

  /** JMH runs the methods of a group only together. */
  private static String method(Point point) {
    return point.benchmark().split(":", 2)[0];
  }

  /** Returns the benchmarks that the base lacks. They can't have become slower. */
  public List<String> added() {
    Set<Point> known = points(base).collect(Collectors.toSet());
    return points(candidate)
        .filter(it -> !known.contains(it))
        .map(Point::title)
        .distinct()
        .toList();
  }

  /** Compares the builds. */
  public Comparison compared(Margins margins) {
    Comparison all = compared(margins, base.size() <= MIN_ROUNDS ? FIRST_LOOK : LATER_LOOK);
    List<String> notes = new ArrayList<>();
    List<String> added = added();
    if (!added.isEmpty()) {
      notes.add("new, and not judged: " + Phrases.first(MAX_NAMED, ", ", added));
    }
    long early = all.judged().stream().filter(it -> it.samples() < base.size()).count();
    if (early > 0 && !settled.isEmpty()) {
      notes.add(
          "%s of %s benchmarks needed fewer than the %s rounds"
              .formatted(early, all.judged().size(), base.size()));
    }
    all.notes().stream().filter(it -> !it.startsWith(JmhRun.CAVEAT)).forEach(notes::add);
    return all.with()
        .design(all.design() == Design.SESSIONS ? Design.PAIRED_BLOCKS : all.design())
        .base(named(BASE, baseCommit))
        .candidate(named(CANDIDATE, candidateCommit))
        .notes(notes)
        .build();
  }

  private Comparison compared(Margins margins, double confidence) {
    Set<Point> known = points(base).collect(Collectors.toSet());
    // A command may ignore that a method is settled. Then what one side has, the other must have.
    Map<String, Integer> askedIn = new HashMap<>(settled);
    for (List<StoredRun> side : List.of(base, candidate)) {
      for (int round = 1; round <= side.size(); round++) {
        for (Observation fork : side.get(round - 1).observations()) {
          if (askedIn.getOrDefault(method(fork.point()), round) < round) {
            askedIn.put(method(fork.point()), round);
          }
        }
      }
    }
    ToIntFunction<Point> asked = it -> askedIn.getOrDefault(method(it), Integer.MAX_VALUE);
    return UnpairedComparison.judged(
        base,
        candidate.stream().map(it -> only(known, it)).toList(),
        (before, after) -> new ForkSamples(before, after, margins, confidence, asked));
  }

  private static Stream<Point> points(List<StoredRun> rounds) {
    return rounds.stream().flatMap(it -> it.observations().stream()).map(Observation::point);
  }

  private static StoredRun only(Set<Point> points, StoredRun run) {
    return run.with(run.observations().stream().filter(it -> points.contains(it.point())).toList());
  }

  private static Side named(String build, String commit) {
    return new Side(build, List.of(build), Stream.ofNullable(commit).toList());
  }
}
