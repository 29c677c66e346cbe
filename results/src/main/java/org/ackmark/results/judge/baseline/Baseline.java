package org.ackmark.results.judge.baseline;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.judge.compare.Acceptance;
import org.ackmark.results.judge.compare.RunLabel;
import org.ackmark.results.judge.compare.UnpairedComparison;
import org.ackmark.results.model.Phrases;
import org.ackmark.results.model.Quantities;
import org.ackmark.results.model.RunStatus;
import org.ackmark.results.store.StoredRun;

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
  /** After so long without a run, the machine may have been patched, moved or worn. */
  private static final Duration STALE = Duration.ofDays(90);

  public Baseline {
    runs = List.copyOf(runs);
    accepted = List.copyOf(accepted);
  }

  /** Returns whether it has enough runs to show the noise between runs. */
  public boolean isValid() {
    return runs.size() >= UnpairedComparison.MIN_RUNS;
  }

  public String sentence(Instant now) {
    String days = Quantities.count(UnpairedComparison.days(runs), "day");
    return isValid()
        ? Phrases.joined(
            "; ", "%s is valid: %s runs on %s".formatted(name, runs.size(), days), caveat(now))
        : forming();
  }

  String forming() {
    return "%s is forming: it has %s of %s required runs; promote more runs"
        .formatted(name, runs.size(), UnpairedComparison.MIN_RUNS);
  }

  /** Returns what the dates of a valid baseline leave in doubt, or null. No verdict uses them. */
  String caveat(Instant now) {
    if (!isValid()) {
      return null;
    }
    if (last().plus(STALE).isBefore(now)) {
      return "the baseline's last run is from %s, so the machine may have changed since"
          .formatted(RunLabel.day(runs.getLast().run()));
    }
    return UnpairedComparison.days(runs) < UnpairedComparison.MIN_DAYS
        ? "all runs of the baseline are from one day, so its noise may be larger than they show"
        : null;
  }

  public int methodVersion() {
    return runs.getLast().run().methodVersion();
  }

  /** Returns the series that continues with this run. */
  Baseline plus(StoredRun run) {
    return new Baseline(
            name,
            run.environment().fingerprint(),
            run.profileHash(),
            Stream.concat(runs.stream(), Stream.of(run)).toList(),
            accepted)
        .withLatestNames();
  }

  /** Returns the series in which each benchmark has the name that it has in the last run. */
  Baseline withLatestNames() {
    List<Renaming> all = runs.stream().map(it -> Renaming.of(it, runs.getLast())).toList();
    return new Baseline(
        name,
        fingerprint,
        profileHash,
        all.stream().map(Renaming::run).toList(),
        accepted.stream()
            .map(it -> it.run() < all.size() ? all.get(it.run()).of(it) : it)
            .toList());
  }

  static Baseline empty(String name) {
    return new Baseline(name, "", "", List.of(), List.of());
  }

  /** Lets a run be accepted a second time, with the same result. */
  Baseline withoutAcceptanceOf(StoredRun run) {
    List<Acceptance> others =
        accepted.stream()
            .filter(it -> !identity(runs.get(it.run())).equals(identity(run)))
            .toList();
    return withAccepted(others);
  }

  Baseline withAccepted(List<Acceptance> others) {
    return new Baseline(name, fingerprint, profileHash, runs, others);
  }

  /**
   * Returns the baseline without the runs that a candidate can't be compared with. A stored
   * candidate keeps the verdict of its own night, if the runs before it suffice for one.
   */
  Baseline forJudging(StoredRun candidate) {
    int earlier =
        (int) runs.stream().takeWhile(it -> !identity(it).equals(identity(candidate))).count();
    if (earlier + 1 < runs.size() && earlier >= UnpairedComparison.MIN_RUNS) {
      return until(earlier + 1).forJudging(candidate);
    }
    Object own = identity(candidate);
    return only(run ->
        !identity(run).equals(own)
            && run.run().status() != RunStatus.INTERRUPTED
            && (run.run().claimsFigures() || !candidate.run().claimsFigures()));
  }

  /** Returns its first runs, with their acceptances. */
  Baseline until(int end) {
    List<Acceptance> earlier = accepted.stream().filter(it -> it.run() < end).toList();
    return new Baseline(name, fingerprint, profileHash, runs.subList(0, end), earlier);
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

  /** Returns how many of its runs had started by then. */
  int runsUpTo(Instant time) {
    return (int) runs.stream().takeWhile(it -> !it.run().startedAt().isAfter(time)).count();
  }

  Instant last() {
    return runs.getLast().run().startedAt();
  }
}
