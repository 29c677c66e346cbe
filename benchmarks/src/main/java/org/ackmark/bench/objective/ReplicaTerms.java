package org.ackmark.bench.objective;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.replicas.Fault;
import org.ackmark.bench.replicas.Link;
import org.ackmark.bench.replicas.Placement;
import org.ackmark.bench.replicas.Protocol;
import org.ackmark.bench.replicas.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.wal.Level;

/**
 * The number of replicas of a log, and how many of them fail together. Immutable.
 *
 * @param w how many must acknowledge a record; empty for a majority
 * @param failures how many fail at once
 * @param placement where the replicas run while settings are measured
 */
public record ReplicaTerms(int n, OptionalInt w, Failures failures, Placement placement) {
  private static final int MIN_REPLICAS = 2;
  private static final Pattern FORM =
      Pattern.compile("([0-9]{1,4})(?:/([0-9]{1,4})/([0-9]{1,4}))?");

  public enum Failures {
    ONE,
    /** All replicas fail, as when a data centre loses its power. */
    ALL
  }

  /**
   * Reads {@code 3}, or {@code 3/2/2} for N, R and W.
   *
   * @throws IllegalArgumentException whose message completes a sentence that begins with the
   *     option's name
   */
  public static ReplicaTerms parse(String text, Failures failures, Placement placement) {
    Matcher matcher = FORM.matcher(text.strip());
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "must be a number such as 3, or N/R/W such as 3/2/2, not '" + text + "'");
    }
    int asked = Integer.parseInt(matcher.group(1));
    int n = Math.clamp(asked, MIN_REPLICAS, Quorum.MOST_REPLICAS);
    if (matcher.group(2) == null) {
      if (n != asked) {
        throw new IllegalArgumentException(
            "must be from %s to %s, but is %s; did you mean %s?"
                .formatted(MIN_REPLICAS, Quorum.MOST_REPLICAS, text, n));
      }
      return new ReplicaTerms(n, OptionalInt.empty(), failures, placement);
    }
    int w = Math.clamp(Integer.parseInt(matcher.group(3)), 1, n);
    String nearest = n + "/" + (n - w + 1) + "/" + w;
    if (!nearest.equals(text.strip())) {
      throw new IllegalArgumentException(
          "can't be %s: N is from %s to %s, W at most N, and a log is read from R = N - W + 1; did"
                  .formatted(text, MIN_REPLICAS, Quorum.MOST_REPLICAS)
              + " you mean "
              + nearest
              + "?");
    }
    return new ReplicaTerms(n, OptionalInt.of(w), failures, placement);
  }

  /** Returns a replication for each acknowledgement level, the cheapest first. */
  public List<Replication> replications() {
    List<Replication> all = new ArrayList<>();
    for (Level level : Level.values()) {
      all.add(replication(level));
    }
    return all;
  }

  public Replication replication(Level level) {
    int writes = w.orElse(n / 2 + 1);
    Quorum quorum = new Quorum(n, n - writes + 1, writes, level);
    return new Replication(Protocol.LOG, quorum, placement, Link.PLAIN, Fault.NONE, null, null);
  }

  /**
   * Returns whether an acknowledged record survives the crash: on the failed machines, because it
   * was synced, or on another replica.
   */
  public boolean keeps(LogSpec log, CrashKind crash) {
    return crash.crashClass().coveredBy(log.guarantee())
        || failures == Failures.ONE && log.replication().orElseThrow().quorum().w() > 1;
  }

  /** Describes the crash as a clause, to follow "when". */
  String happens(CrashKind crash) {
    String whose = failures == Failures.ONE ? "one machine" : "all " + n + " machines";
    return switch (crash) {
      case PROCESS -> "the process on " + whose + " is killed";
      case KERNEL -> "the kernel of " + whose + " dies";
      case POWER -> "the power of " + whose + " fails";
    };
  }

  /** Returns the caveats of an answer, one sentence each. */
  public List<String> notes(Replication replication) {
    List<String> notes = new ArrayList<>();
    if (placement != Placement.HOSTS) {
      notes.add(
          "All %s replicas shared this disk: this ranks settings, and forecasts no rate or time of"
                  .formatted(n)
              + " machines of their own (--hosts measures those).");
    }
    if (failures == Failures.ONE && replication.quorum().level() != Level.SYNCED) {
      notes.add(
          "A machine that comes back without what it had not synced must catch up before the next"
              + " one fails.");
    }
    return notes;
  }

  /** Describes the replicas, to follow "on". */
  String inWords() {
    return "%s replicas, of which %s"
        .formatted(this, failures == Failures.ONE ? "one fails" : "all fail");
  }

  @Override
  public String toString() {
    return w.isEmpty()
        ? Integer.toString(n)
        : n + "/" + (n - w.getAsInt() + 1) + "/" + w.getAsInt();
  }
}
