package org.ackmark.bench.objective;

import static org.ackmark.results.model.Replication.mayForget;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ackmark.bench.replicas.spec.Fault;
import org.ackmark.bench.replicas.spec.Layout;
import org.ackmark.bench.replicas.spec.Link;
import org.ackmark.bench.replicas.spec.Placement;
import org.ackmark.bench.replicas.spec.Protocol;
import org.ackmark.bench.replicas.spec.Replication;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.wal.Level;

/**
 * The user's requirements for replication: the number of replicas, the write quorum, where the
 * replicas run, and how many of them may fail at the same time. Immutable.
 *
 * @param w the number of replicas that must acknowledge a record; empty for a majority
 * @param failures which replicas may fail at the same time
 * @param placement where the replicas run during the measurements
 * @param zones the availability zones of the replicas; empty if zones are not used
 * @param alternatives other quorums that would do as well
 * @param levels the levels at which replicas may acknowledge
 */
@RecordBuilder
public record ReplicaTerms(
    int n,
    OptionalInt w,
    Failures failures,
    Placement placement,
    Optional<ZoneTerms> zones,
    List<ReplicaTerms> alternatives,
    Link link,
    List<Level> levels)
    implements ReplicaTermsBuilder.With {
  private static final int MIN_REPLICAS = 1;
  private static final Pattern FORM =
      Pattern.compile("([0-9]{1,4})(?:/([0-9]{1,4})/([0-9]{1,4}))?");

  public enum Failures {
    ONE("one machine", "one fails"),
    /** All replicas of one zone fail, and the others must still meet the objective. */
    ZONE("each machine in one zone", "one zone fails"),
    /** All replicas fail, as when a data centre loses its power. */
    ALL("all %s machines", "all fail");

    private final String machines;
    private final String clause;

    Failures(String machines, String clause) {
      this.machines = machines;
      this.clause = clause;
    }
  }

  /**
   * Reads {@code 3}, or {@code 3/2/2} for N, R and W, or several with commas.
   *
   * @throws IllegalArgumentException whose message completes a sentence that begins with the
   *     option's name
   */
  public static ReplicaTerms parse(String list, Failures failures, Placement placement) {
    String[] parts = list.split(",", -1);
    String text = parts[0].strip().equalsIgnoreCase(Replication.NONE) ? "1" : parts[0];
    List<ReplicaTerms> others =
        Stream.of(parts).skip(1).map(it -> parse(it, failures, placement)).toList();
    Matcher matcher = FORM.matcher(Replication.Numbers.slashed(text.strip()));
    if (!matcher.matches()) {
      throw new IllegalArgumentException(
          "must be a number such as 3, or N/R/W such as 3/2/2, not '" + text + "'");
    }
    int asked = Integer.parseInt(matcher.group(1));
    int n = Math.clamp(asked, MIN_REPLICAS, Quorum.MOST_REPLICAS);
    if (matcher.group(2) == null && n != asked) {
      throw new IllegalArgumentException(
          "must be from %s to %s, but is %s; did you mean %s?"
              .formatted(MIN_REPLICAS, Quorum.MOST_REPLICAS, text, n));
    }
    OptionalInt w =
        matcher.group(2) == null
            ? OptionalInt.empty()
            : OptionalInt.of(writeQuorum(matcher, n, text));
    return new ReplicaTerms(
        n, w, failures, placement, Optional.empty(), others, Link.PLAIN, List.of(Level.values()));
  }

  private static int writeQuorum(Matcher matcher, int n, String text) {
    int w = Math.clamp(Integer.parseInt(matcher.group(3)), 1, n);
    String nearest = n + "/" + (n - w + 1) + "/" + w;
    if (!nearest.equals(matcher.group())) {
      throw new IllegalArgumentException(
          "can't be %s: N must be from %s to %s, W at most N, and R equal to N - W + 1; did you mean %s?"
              .formatted(text, MIN_REPLICAS, Quorum.MOST_REPLICAS, nearest));
    }
    return w;
  }

  /**
   * Returns a copy whose replicas are placed in zones.
   *
   * @throws IllegalArgumentException if they do not fit, or a zone must be able to fail and can't;
   *     its message continues a sentence that ends with "has"
   */
  public ReplicaTerms in(ZoneTerms where) {
    ReplicaTerms zoned =
        with()
            .placement(placement == Placement.NAMESPACES ? placement : where.zones().placement())
            .zones(Optional.of(where))
            .alternatives(List.of())
            .build();
    Optional<String> stop = zoned.layouts().getFirst().zoning(writes()).stop(n, writes());
    if (failures == Failures.ZONE && stop.isPresent()) {
      throw new IllegalArgumentException(
          "no setting for --failures zone. While one zone is down, "
              + stop.get().replaceFirst("\\.$", ""));
    }
    return zoned;
  }

  /** Returns a copy in which all quorums have these links and levels. */
  public ReplicaTerms over(Link links, List<Level> allowed) {
    return with()
        .link(links)
        .levels(allowed)
        .alternatives(alternatives.stream().map(it -> it.over(links, allowed)).toList())
        .build();
  }

  /** Returns these terms, and then those of each other quorum. */
  public Stream<ReplicaTerms> each() {
    return Stream.concat(Stream.of(this), alternatives.stream());
  }

  /** Returns the terms with the quorum of one of the {@link #replications}. */
  public ReplicaTerms of(Replication on) {
    return each()
        .filter(it -> it.n == on.quorum().n() && it.writes() == on.quorum().w())
        .findFirst()
        .orElseThrow();
  }

  /** Returns W. */
  public int writes() {
    return w.orElse(n / 2 + 1);
  }

  /**
   * Returns the leader placements, nearest first, followed by the zone outages; empty without
   * zones.
   */
  public List<Layout> layouts() {
    return zones.map(where -> where.layouts(n, writes()).all()).orElse(List.of());
  }

  /** Returns the layouts besides the one in which the objective must be met. */
  public List<Layout> otherLayouts() {
    return layouts().stream().filter(layout -> !layout.equals(decisive())).toList();
  }

  /** Returns the layout in which the objective must be met; null without zones. */
  private Layout decisive() {
    List<Layout> all = layouts();
    return all.isEmpty() ? null : failures == Failures.ZONE ? all.getLast() : all.getFirst();
  }

  /** Returns a replication for each quorum and acknowledgement level, the cheapest first. */
  public List<Replication> replications() {
    return levels.stream()
        .sorted()
        .flatMap(level -> each().map(it -> it.replication(level)))
        .distinct()
        .toList();
  }

  public Replication replication(Level level) {
    Quorum quorum = new Quorum(n, n - writes() + 1, writes(), level);
    return new Replication(
        Protocol.LOG, quorum, placement, link.in(decisive()), Fault.NONE, null, null);
  }

  /**
   * Returns whether an acknowledged record survives the crash: on the failed machines, because it
   * was synced, or on another replica.
   */
  public boolean keeps(LogSpec log, CrashKind crash) {
    return !losesOnlyCopy(crash)
        && (crash.crashClass().coveredBy(log.guarantee()) || leavesACopy());
  }

  /**
   * Returns the most that a log on these replicas may lose in the crash, as the table of a run
   * states it.
   */
  public LossBound mayLose(LogSpec log, CrashKind crash) {
    if (keeps(log, crash)) {
      return LossBound.NOTHING;
    }
    return losesOnlyCopy(crash) || log.level() == Level.RECEIVED
        ? LossBound.ANYTHING
        : log.on(Optional.empty()).lossWindow().onReplicas(n, writes());
  }

  /** Returns whether the one machine that has a record may stay away. */
  public boolean losesOnlyCopy(CrashKind crash) {
    return failures == Failures.ONE && writes() == 1 && crash != CrashKind.PROCESS;
  }

  /**
   * Returns whether each record outlives the failure on other replicas, even if none has synced it.
   * A machine or a zone may also come back without its copies, and help to start the next leader.
   */
  public boolean leavesACopy() {
    return switch (failures) {
      case ONE -> mayForget(n, writes()) > 0;
      case ZONE -> decisive().zoning(writes()).fullestReplicas() <= mayForget(n, writes());
      case ALL -> false;
    };
  }

  /** Describes the crash as a clause, to follow "when". */
  String happens(CrashKind crash) {
    String whose = failures.machines.formatted(alternatives.isEmpty() ? n : "the");
    return switch (crash) {
      case PROCESS -> "the process on " + whose + " is killed";
      case KERNEL -> "the kernel of " + whose + " dies";
      case POWER -> "the power of " + whose + " fails";
    };
  }

  /** Returns the caveats of an answer, one sentence each. */
  public List<String> notes(Replication replication) {
    List<String> notes = new ArrayList<>();
    if (zones.filter(where -> where.zones().emulated()).isPresent()) {
      notes.add(
          "The network was emulated, and all %s replicas shared this disk and these CPUs. Use --hosts to measure real zones."
              .formatted(n));
    } else if (placement != Placement.HOSTS && n > 1) {
      notes.add(
          "All %s replicas shared this machine, so separate hosts (--ssh) may be faster or slower."
              .formatted(n));
    }
    boolean synced = replication.quorum().level() == Level.SYNCED;
    if (failures == Failures.ZONE && !synced) {
      notes.add(
          "The replicas in a failed zone may lose their unsynced records. To avoid data loss, they"
              + " must catch up before another zone fails.");
    } else if (failures == Failures.ZONE && !leavesACopy()) {
      notes.add(
          "Replicas must sync before acknowledging. Otherwise a zone could restart without its"
              + " unsynced records, and the next leader could lose acknowledged records.");
    } else if (failures == Failures.ONE && writes() == n) {
      notes.add(
          "No machine may stay down: each write and each start of a leader needs all replicas.");
    } else if (failures == Failures.ONE && !synced) {
      notes.add(
          "A machine that restarts without its unsynced records must catch up before another"
              + " fails.");
    }
    return notes;
  }

  /** Describes the replicas, to follow "on". */
  String inWords() {

    return "%s replicas%s, of which %s"
        .formatted(
            each().map(Object::toString).collect(Collectors.joining(" or ")),
            zones.map(where -> " in " + where.inWords()).orElse(""),
            failures.clause);
  }

  @Override
  public String toString() {
    return w.isEmpty()
        ? Integer.toString(n)
        : n + "/" + (n - w.getAsInt() + 1) + "/" + w.getAsInt();
  }
}
