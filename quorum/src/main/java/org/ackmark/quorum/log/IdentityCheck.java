package org.ackmark.quorum.log;

import java.util.Optional;
import org.ackmark.quorum.log.LogReply.Description;
import org.ackmark.quorum.log.Rules.Guard;
import org.ackmark.quorum.net.NodeId;

/**
 * Decides whether a directory may serve as a member of a log. The package comment has the table of
 * the mistakes that this finds.
 */
record IdentityCheck(LogIdentity log, Roster roster, Rules rules) {
  /** What a replica may do. */
  enum Role {
    /** Its promises and acknowledgements count. */
    MEMBER,
    /** It may join, but its promise does not count: nothing shows that it never held records. */
    NEWCOMER,
    /** It has lost data, and counts again when it has caught up. */
    BEHIND,
    /** It never counts, and gets no request that could change it. */
    MISMATCH
  }

  /** A role, and for all but members the reason and the remedy. */
  record Finding(Role role, String reason) {
    static Finding mismatch(String reason) {
      return new Finding(Role.MISMATCH, reason);
    }
  }

  /** The roster must already include what the described replica knows, if it is of this log. */
  Finding of(NodeId node, Description found) {
    Membership its = found.membership();
    Optional<Roster.Member> known = roster.member(node);
    return enforced(
        conflict(node.number(), its, found.snapshots())
            .or(() -> replacement(its))
            .or(() -> includes(its) ? Optional.empty() : stranger(found, known))
            .or(() -> known.flatMap(member -> loss(found, member))));
  }

  /** Checks only what a replica can check by itself. */
  Finding ofSettings(int node, Membership its, boolean snapshots) {
    return enforced(conflict(node, its, snapshots));
  }

  private Finding enforced(Optional<Objection> objection) {
    return objection
        .filter(each -> rules.guards(each.guard))
        .map(each -> new Finding(each.role, each.reason))
        .orElse(new Finding(Role.MEMBER, ""));
  }

  private record Objection(Guard guard, Role role, String reason) {}

  private static Optional<Objection> mismatch(Guard guard, String reason) {
    return Optional.of(new Objection(guard, Role.MISMATCH, reason));
  }

  private static Optional<Objection> behind(Guard guard, String reason) {
    return Optional.of(new Objection(guard, Role.BEHIND, reason));
  }

  /** Whether the directory has joined this log, so that its roster describes this log's members. */
  boolean includes(Membership its) {
    return log.established() && its.log().id() == log.id();
  }

  /** Compares what a directory has stored, and how it was opened, with the log. */
  private Optional<Objection> conflict(int node, Membership its, boolean snapshots) {
    LogIdentity stored = its.log();
    if (stored.established() && stored.id() != log.id()) {
      return mismatch(
          Guard.OTHER_LOG, "the directory belongs to %s, not to %s".formatted(stored, log));
    }
    if (its.node() != Membership.NO_NODE && its.node() != node) {
      return mismatch(
          Guard.OTHER_NODE,
          "the directory belongs to node=%s, not to node=%s"
              .formatted(log.nameOf(its.node()), log.nameOf(node)));
    }
    if (stored.id() != 0 && !stored.hasQuorumOf(log)) {
      return mismatch(
          Guard.OTHER_QUORUM,
          "the directory was written with %s, which can't be changed to %s; restore a backup as a new log for that"
              .formatted(stored.quorum(), log.quorum()));
    }
    if (snapshots != log.snapshots()) {
      return mismatch(
          Guard.OTHER_SNAPSHOT_SETTING,
          "the replica was opened with snapshots=%s, but the leader with snapshots=%s"
              .formatted(snapshots, log.snapshots()));
    }
    return Optional.empty();
  }

  private static Optional<Objection> replacement(Membership its) {
    return its.replacement() && its.generation() == 0
        ? behind(Guard.EMPTY_DIRECTORY, "the replacement has not caught up yet")
        : Optional.empty();
  }

  /** Checks a directory that has not joined this log. */
  private Optional<Objection> stranger(Description found, Optional<Roster.Member> known) {
    Membership its = found.membership();
    boolean holdsOwn = its.origin() != LogIdentity.CREATED && found.standing().receivedLsn() > 0;
    if (holdsOwn && its.origin() != log.origin()) {
      return mismatch(
          Guard.OTHER_LOG, "the directory holds the records of another log or of another backup");
    }
    if (known.isPresent() && known.get().directory() != its.directory()) {
      return mismatch(
          Guard.EMPTY_DIRECTORY,
          (holdsOwn ? "the directory is not the one" : "the directory is empty, unlike the one")
              + " that this node had; mount that one, or see Replica.prepareReplacement");
    }
    if (known.isEmpty() && log.origin() != LogIdentity.CREATED && its.origin() != log.origin()) {
      return Optional.of(
          new Objection(
              Guard.EMPTY_DIRECTORY,
              Role.NEWCOMER,
              "the directory was empty, unlike the others; it counts once a leader has filled it"));
    }
    return Optional.empty();
  }

  /** Compares a directory with what the others remember of it. */
  private Optional<Objection> loss(Description found, Roster.Member known) {
    Membership its = found.membership();
    if (known.directory() != its.directory() || known.generation() > its.generation()) {
      return behind(Guard.OLDER_COPY, "the directory is out of date and has not caught up yet");
    }
    Position reached = roster.surviving(known.reached());
    // A log that was cut short still has the latest term in its term file.
    return found.position().compareTo(reached) >= 0 && found.position().lsn() >= reached.lsn()
        ? Optional.empty()
        : behind(
            Guard.OLDER_COPY,
            "the directory is an older copy, or damaged: it ends at %s, but had reached %s"
                .formatted(found.position(), reached));
  }
}
