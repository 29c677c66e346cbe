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
    static final Finding MEMBER = new Finding(Role.MEMBER, "");

    static Finding mismatch(String reason) {
      return new Finding(Role.MISMATCH, reason);
    }
  }

  /** The roster must already include what the described replica knows, if it is of this log. */
  Finding of(NodeId node, Description found) {
    Membership its = found.membership();
    Optional<String> conflict = conflict(node.number(), its, found.snapshots());
    if (conflict.isPresent()) {
      return Finding.mismatch(conflict.get());
    }
    if (its.replacement() && its.generation() == 0) {
      return new Finding(Role.BEHIND, "the replacement has not caught up yet");
    }
    Optional<Roster.Member> known = roster.member(node);
    if (!includes(its)) {
      Optional<String> stranger = stranger(found, known);
      if (stranger.isPresent()) {
        return Finding.mismatch(stranger.get());
      }
      if (known.isEmpty() && log.origin() != LogIdentity.CREATED && its.origin() != log.origin()) {
        return rules.guards(Guard.EMPTY_DIRECTORY)
            ? new Finding(Role.NEWCOMER, "the directory was empty, but the log holds records")
            : Finding.MEMBER;
      }
    }
    return known.map(member -> progress(found, member)).orElse(Finding.MEMBER);
  }

  /** Whether the directory has joined this log, so that its roster describes this log's members. */
  boolean includes(Membership its) {
    return log.established() && its.log().id() == log.id();
  }

  /** Compares what a directory has stored, and how it was opened, with the log. */
  Optional<String> conflict(int node, Membership its, boolean snapshots) {
    LogIdentity stored = its.log();
    if (stored.established() && stored.id() != log.id() && rules.guards(Guard.OTHER_LOG)) {
      return Optional.of("the directory belongs to %s, not to %s".formatted(stored, log));
    }
    if (its.node() != Membership.NO_NODE && its.node() != node && rules.guards(Guard.OTHER_NODE)) {
      return Optional.of(
          "the directory belongs to node=%s, not to node=%s"
              .formatted(log.nameOf(its.node()), log.nameOf(node)));
    }
    if (stored.id() != 0 && !stored.hasQuorumOf(log) && rules.guards(Guard.OTHER_QUORUM)) {
      return Optional.of(
          "the directory was written with %s, which can't be changed to %s"
              .formatted(stored.quorum(), log.quorum()));
    }
    if (snapshots != log.snapshots() && rules.guards(Guard.OTHER_SNAPSHOT_SETTING)) {
      return Optional.of(
          "the replica was opened with snapshots=%s, but the leader with snapshots=%s"
              .formatted(snapshots, log.snapshots()));
    }
    return Optional.empty();
  }

  /** Checks a directory that has not joined this log. */
  private Optional<String> stranger(Description found, Optional<Roster.Member> known) {
    Membership its = found.membership();
    boolean holdsOwn = its.origin() != LogIdentity.CREATED && found.standing().receivedLsn() > 0;
    if (holdsOwn && its.origin() != log.origin() && rules.guards(Guard.OTHER_LOG)) {
      return Optional.of(
          "the directory holds the records of another log or of another backup than the leader's");
    }
    if (known.isEmpty() || known.get().directory() == its.directory()) {
      return Optional.empty();
    }
    return rules.guards(Guard.EMPTY_DIRECTORY)
        ? Optional.of(
            (holdsOwn ? "the directory is not the one" : "the directory is empty, unlike the one")
                + " that this node had; mount that one, or see Replica.prepareReplacement")
        : Optional.empty();
  }

  private Finding progress(Description found, Roster.Member known) {
    Membership its = found.membership();
    if (!includes(its) && !rules.guards(Guard.EMPTY_DIRECTORY) || !rules.guards(Guard.OLDER_COPY)) {
      return Finding.MEMBER;
    }
    if (known.directory() != its.directory() || known.generation() > its.generation()) {
      return new Finding(Role.BEHIND, "the directory is out of date and has not caught up yet");
    }
    Position reached = roster.surviving(known.reached());
    return found.position().compareTo(reached) >= 0
        ? Finding.MEMBER
        : new Finding(
            Role.BEHIND,
            "the directory is an older copy: it ends at %s, but had reached %s"
                .formatted(found.position(), reached));
  }
}
