package org.ackmark.results.baseline;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.ackmark.results.Observation;
import org.ackmark.results.RunStatus;
import org.ackmark.results.compare.Acceptance;
import org.ackmark.results.compare.SessionComparison;
import org.ackmark.results.files.StoredRun;

/**
 * A named series of benchmark runs of one method version, with which later runs are compared.
 * Immutable.
 *
 * @param name name of the series, such as {@code main} or a release
 * @param fingerprint the machine of its latest runs
 * @param profileHash hash of the profile of its latest runs
 * @param runs oldest first, beginning with those from before a change of machine or profile
 * @param accepted the levels that people accepted, oldest first
 */
public record Baseline(
    String name,
    String fingerprint,
    String profileHash,
    List<StoredRun> runs,
    List<Acceptance> accepted) {
  /** The lifetime of a baseline after its last run, since machines are patched, moved and worn. */
  public static final Duration EXPIRY = Duration.ofDays(90);

  public Baseline {
    runs = List.copyOf(runs);
    accepted = List.copyOf(accepted);
  }

  public enum State {
    /** It has too few runs, or all are from one day. */
    FORMING,
    /** It can be used. */
    VALID,
    /** Its last run is too old to pass a run, but a worse run still fails. */
    EXPIRED
  }

  public State state(Instant now) {
    if (!SessionComparison.enough(runs)) {
      return State.FORMING;
    }
    return last().plus(EXPIRY).isBefore(now) ? State.EXPIRED : State.VALID;
  }

  public String sentence(Instant now) {
    long days = SessionComparison.days(runs);
    return switch (state(now)) {
      case FORMING ->
          "%s is forming: it has %s of %s required runs, made on %s of %s required days; promote more runs"
              .formatted(
                  name, runs.size(), SessionComparison.MIN_RUNS, days, SessionComparison.MIN_DAYS);
      case VALID -> "%s is valid: %s runs on %s days".formatted(name, runs.size(), days);
      case EXPIRED ->
          "%s has expired: its last run is from %s, more than %s days ago; promote new runs"
              .formatted(name, last().atZone(ZoneOffset.UTC).toLocalDate(), EXPIRY.toDays());
    };
  }

  public int methodVersion() {
    return runs.getLast().run().methodVersion();
  }

  /** Returns the index of the first run since all benchmarks were last accepted. */
  int first() {
    return Acceptance.firstRun(accepted);
  }

  /**
   * Returns each benchmark's first or accepted results as one run, so that no later ones lower the
   * level.
   */
  StoredRun firstResults() {
    StoredRun first = runs.get(first());
    List<Observation> each =
        IntStream.range(0, runs.size())
            .boxed()
            .flatMap(i ->
                runs.get(i).observations().stream()
                    .filter(it -> Acceptance.firstRun(accepted, it.point()) == i))
            .toList();
    return new StoredRun(first.path(), first.run(), first.environment(), each, false);
  }

  /** Lets a run be accepted a second time, with the same result. */
  Baseline withoutAcceptanceOf(StoredRun run) {
    List<Acceptance> others =
        accepted.stream()
            .filter(it -> !identity(runs.get(it.run())).equals(identity(run)))
            .toList();
    return new Baseline(name, fingerprint, profileHash, runs, others);
  }

  /**
   * Returns the baseline without the runs that a candidate can't be compared with. A stored
   * candidate keeps the verdict of its own night, if the runs before it suffice for one.
   */
  Baseline forJudging(StoredRun candidate) {
    int earlier =
        (int) runs.stream().takeWhile(it -> !identity(it).equals(identity(candidate))).count();
    if (earlier + 1 < runs.size() && SessionComparison.enough(runs.subList(0, earlier))) {
      return new Baseline(
              name,
              fingerprint,
              profileHash,
              runs.subList(0, earlier + 1),
              accepted.stream().filter(it -> it.run() <= earlier).toList())
          .forJudging(candidate);
    }
    Object own = identity(candidate);
    return only(run ->
        !identity(run).equals(own)
            && run.run().status() != RunStatus.INTERRUPTED
            && (run.run().claimsFigures() || !candidate.run().claimsFigures()));
  }

  Baseline only(Predicate<StoredRun> usable) {
    List<Acceptance> shifted =
        accepted.stream()
            .map(it ->
                new Acceptance(
                    (int) runs.stream().limit(it.run()).filter(usable).count(), it.benchmarks()))
            .toList();
    return new Baseline(
        name, fingerprint, profileHash, runs.stream().filter(usable).toList(), shifted);
  }

  /**
   * Returns what is equal for the copies of a run. An id is only the name of the run's folder, and
   * a copy of a JMH file may have another date.
   */
  static Object identity(StoredRun run) {
    return run.fromJmh() ? run.identity() : List.of(run.run().startedAt(), run.observations());
  }

  Instant last() {
    return runs.getLast().run().startedAt();
  }
}
