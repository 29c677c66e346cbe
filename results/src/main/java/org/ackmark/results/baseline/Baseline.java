package org.ackmark.results.baseline;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.ackmark.results.files.StoredRun;

/**
 * A named set of benchmark runs, all from one machine and profile, that serves as the reference for
 * regression checks. Immutable.
 *
 * @param name name of the set, such as {@code main} or a release
 * @param profileHash hash of the runs' profile
 * @param runs oldest first
 */
public record Baseline(String name, String fingerprint, String profileHash, List<StoredRun> runs) {
  /** The minimum number of runs for estimating the spread between sessions. */
  public static final int MIN_RUNS = 3;

  /** The minimum number of distinct days, since neighbours and thermal states change by the day. */
  public static final int MIN_DAYS = 2;

  /** The lifetime of a baseline after its last run, since machines are patched, moved and worn. */
  public static final Duration EXPIRY = Duration.ofDays(90);

  public Baseline {
    runs = List.copyOf(runs);
  }

  public enum State {
    /** It has too few runs, or all are from one day. */
    FORMING,
    /** It can be used. */
    VALID,
    /** Its last run is too old. */
    EXPIRED
  }

  public State state(Instant now) {
    if (runs.size() < MIN_RUNS || days(runs) < MIN_DAYS) {
      return State.FORMING;
    }
    return last().plus(EXPIRY).isBefore(now) ? State.EXPIRED : State.VALID;
  }

  public String sentence(Instant now) {
    return switch (state(now)) {
      case FORMING ->
          "%s is forming: it has %s of %s required runs, made on %s of %s required days; promote more runs"
              .formatted(name, runs.size(), MIN_RUNS, days(runs), MIN_DAYS);
      case VALID -> "%s is valid: %s runs on %s days".formatted(name, runs.size(), days(runs));
      case EXPIRED ->
          "%s has expired: its last run is from %s, more than %s days ago; promote new runs"
              .formatted(name, last().atZone(ZoneOffset.UTC).toLocalDate(), EXPIRY.toDays());
    };
  }

  /** Returns the number of distinct UTC days on which the runs started. */
  public static long days(List<StoredRun> runs) {
    return runs.stream()
        .map(run -> run.run().startedAt().atZone(ZoneOffset.UTC).toLocalDate())
        .distinct()
        .count();
  }

  private Instant last() {
    return runs.getLast().run().startedAt();
  }
}
