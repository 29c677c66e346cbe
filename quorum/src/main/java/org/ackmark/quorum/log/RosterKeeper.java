package org.ackmark.quorum.log;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.quorum.log.LogReply.Description;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.NodeId;

/**
 * Keeps the {@link Roster} during one term: admits followers, and notes how far each member has
 * come. Changes that replicas must store at once raise the version. Progress is stored only now and
 * then, because that costs each replica two syncs. Thread-safe; calls nothing that blocks.
 */
final class RosterKeeper {
  /** Under load, progress is stored after so many retry intervals: 5 s by default. */
  private static final int BUSY_TICKS = 25;

  /** A log that has become idle stores it after so many: 1 s by default. */
  private static final int IDLE_TICKS = 5;

  /**
   * The terms on which one opening of a follower takes part.
   *
   * @param version the roster that first names it
   * @param targetLsn what it must have synced before it counts, if it is behind
   */
  record Admission(
      long session,
      IdentityCheck.Finding finding,
      Roster.Member member,
      long version,
      long targetLsn) {
    boolean isBehind() {
      return finding.role() == IdentityCheck.Role.BEHIND;
    }
  }

  private final LogCluster cluster;
  private final Term term;
  private final Rules rules;
  private final Roster.Member own;
  private final AtomicLong version = new AtomicLong(1); // raised under this

  // guarded by this
  private final Map<NodeId, Admission> admissions = new HashMap<>();
  private final Map<NodeId, Long> storedVersions = new HashMap<>(); // of replicas that count
  private LogIdentity log;
  private Roster roster;
  private long establishedVersion; // 0 if the log was established before this term
  private Roster rosterAtVersion;
  private Roster rosterAtTick;
  private int ticksSinceVersion;

  /** The leader's own replica must have stored {@code enrolment} and adopted its term. */
  RosterKeeper(LogCluster cluster, LogRequest.Enrol enrolment, Rules rules) {
    this.cluster = cluster;
    this.term = enrolment.term();
    this.rules = rules;
    this.log = enrolment.log();
    this.roster = enrolment.roster();
    this.own = roster.member(cluster.self()).orElseThrow();
    this.roster = withProgress(cluster.self(), own, 0);
    this.rosterAtVersion = roster;
    storedVersions.put(cluster.self(), version());
  }

  long version() {
    return version.get();
  }

  synchronized Roster roster() {
    return roster;
  }

  private void raiseVersion() {
    version.incrementAndGet();
    rosterAtVersion = roster;
    ticksSinceVersion = 0;
  }

  /** A request that tells a replica of the roster, and the version that this includes. */
  record Notice(LogRequest.Enrol request, long version) {}

  synchronized Notice notice(NodeId node, long generation, boolean durably) {
    return new Notice(
        new LogRequest.Enrol(term, log, node.number(), generation, roster, durably), version());
  }

  /** The description must be later than all that {@link #reached} was told of this node. */
  synchronized IdentityCheck.Finding check(NodeId node, Description found) {
    for (Map.Entry<NodeId, Admission> other : admissions.entrySet()) {
      if (other.getValue().session == found.session()
          && !other.getKey().equals(node)
          && rules.guards(Guard.OTHER_NODE)) {
        return IdentityCheck.Finding.mismatch(Description.servesAlso(other.getKey()));
      }
    }
    if (new IdentityCheck(log, roster, rules).includes(found.membership())) {
      roster = roster.merged(found.membership().roster());
    }
    return new IdentityCheck(log, roster, rules).of(node, found);
  }

  /** Enters a follower that matches in the roster; one that is behind begins a new generation. */
  synchronized Admission admit(
      NodeId node, Description found, IdentityCheck.Finding finding, long lastLsn) {
    Admission before = admissions.get(node);
    if (before != null && before.session == found.session() && isCurrent(node, before.member)) {
      return before;
    }
    Membership its = found.membership();
    Optional<Roster.Member> known = roster.member(node);
    long generation = Math.max(its.generation(), known.map(Roster.Member::generation).orElse(0L));
    boolean behind = finding.role() == IdentityCheck.Role.BEHIND;
    Roster.Member member =
        behind
            ? new Roster.Member(its.directory(), generation + 1, regained(known, lastLsn))
            : known.orElse(new Roster.Member(its.directory(), generation, Position.NONE));
    storedVersions.remove(node);
    if (behind || known.isEmpty()) {
      roster = roster.with(node, member);
      raiseVersion();
    }
    long firstVersion = behind || known.isEmpty() ? version() : 1;
    Admission admission = new Admission(found.session(), finding, member, firstVersion, lastLsn);
    admissions.put(node, admission);
    return admission;
  }

  /**
   * What a member that is behind has again by the time that it counts, so that a second loss shows
   * too.
   */
  private static Position regained(Optional<Roster.Member> known, long lastLsn) {
    Position reached = known.map(Roster.Member::reached).orElse(Position.NONE);
    return new Position(reached.term(), Math.min(reached.lsn(), lastLsn));
  }

  /** False when a replica that answered late knew of a later generation of this member. */
  synchronized boolean isCurrent(NodeId node, Roster.Member member) {
    Roster.Member known = roster.member(node).orElseThrow();
    return known.generation() == member.generation() && known.directory() == member.directory();
  }

  boolean isLeaderCurrent() {
    return isCurrent(cluster.self(), own);
  }

  /** Notes that a member has adopted this term, and has synced committed records up to the LSN. */
  synchronized void reached(NodeId node, Roster.Member member, long lsn) {
    boolean first = !roster.member(node).orElseThrow().reached().term().equals(term);
    roster = withProgress(node, member, lsn);
    if (first && roster.member(node).orElseThrow().reached().term().equals(term)) {
      raiseVersion();
    }
  }

  void leaderReached(long lsn) {
    reached(cluster.self(), own, lsn);
  }

  /** A new term does not know yet what is committed, so the LSN of the term before stays. */
  private Roster withProgress(NodeId node, Roster.Member member, long lsn) {
    long knownLsn = roster.surviving(roster.member(node).orElseThrow().reached()).lsn();
    Position reached = new Position(term, Math.max(lsn, knownLsn));
    return roster.with(node, new Roster.Member(member.directory(), member.generation(), reached));
  }

  /** Called once in each retry interval. */
  synchronized void tick() {
    int dueTicks = roster.equals(rosterAtTick) ? IDLE_TICKS : BUSY_TICKS;
    rosterAtTick = roster;
    ticksSinceVersion = Math.min(ticksSinceVersion + 1, BUSY_TICKS);
    if (ticksSinceVersion >= dueTicks && !roster.equals(rosterAtVersion)) {
      raiseVersion();
    }
  }

  /** Notes that a replica that counts has stored a version, while it followed this term. */
  synchronized void stored(NodeId node, long storedVersion) {
    storedVersions.merge(node, storedVersion, Math::max);
  }

  synchronized boolean isStoredByLeader(Admission admission) {
    return storedVersions.get(cluster.self()) >= admission.version;
  }

  /** Whether every later leader will learn that the member's earlier directory no longer counts. */
  synchronized boolean isConfirmed(Admission admission) {
    return storers(admission.version) >= rules.confirmationsNeeded(cluster.quorum());
  }

  /** Says if too few members have kept their data to readmit the others; empty otherwise. */
  synchronized String lostQuorum() {
    List<NodeId> lost = cluster.others().stream().filter(this::awaitsConfirmation).toList();
    return cluster.quorum().n() - lost.size() >= rules.confirmationsNeeded(cluster.quorum())
        ? ""
        : ("%s have lost data, and too few replicas are left to readmit them; back up the leader"
                + " and make a new log from that with Replica.restore")
            .formatted(lost);
  }

  private boolean awaitsConfirmation(NodeId node) {
    Admission admission = admissions.get(node);
    return admission != null
        && admission.isBehind()
        && !storedVersions.containsKey(node)
        && !isConfirmed(admission);
  }

  private long storers(long wantedVersion) {
    return storedVersions.values().stream().filter(stored -> stored >= wantedVersion).count();
  }

  /**
   * Must be called only after W replicas have adopted the term. Returns whether W replicas have
   * also stored that the log is established, so that records may be appended.
   */
  synchronized boolean establish() {
    if (!log.established()) {
      log = log.asEstablished();
      raiseVersion();
      establishedVersion = version();
    }
    return establishedVersion == 0 || storers(establishedVersion) >= cluster.quorum().w();
  }
}
