package org.ackmark.quorum.log;

import org.ackmark.quorum.net.NodeId;

/**
 * Records whose replica a directory is, and what it knows of its log. Stored in the {@link
 * TermFile}. Immutable.
 *
 * @param directory a random ID, drawn when the directory is first opened
 * @param origin where the directory's first records came from; see {@link LogIdentity#origin}
 * @param replacement whether an operator has prepared it in place of a lost directory
 * @param node the number of its node; {@link #NO_NODE} until it is known
 * @param generation the {@linkplain Roster.Member#generation generation} in which it has caught up
 * @param committed W replicas have synced the log up to here, and this replica's records up to here
 *     are among those
 */
record Membership(
    long directory,
    long origin,
    boolean replacement,
    LogIdentity log,
    int node,
    long generation,
    Roster roster,
    Position committed) {
  static final int NO_NODE = -1;

  /** Returns the membership of a directory that belongs to no log yet. */
  static Membership unbound(long directory, long origin) {
    return new Membership(
        directory, origin, false, LogIdentity.NONE, NO_NODE, 0, Roster.EMPTY, Position.NONE);
  }

  Membership replacing(NodeId lost) {
    return new Membership(
        directory, origin, true, log, lost.number(), generation, roster, committed);
  }

  /** A directory that has lost its whole log counts no sooner than a replacement. */
  Membership emptied() {
    return new Membership(directory, origin, true, log, node, 0, roster, committed);
  }

  /** Takes over what a leader says. Repeated and late requests of one term undo nothing. */
  Membership enrolled(LogRequest.Enrol by) {
    boolean same = log.id() == by.log().id();
    return new Membership(
        directory,
        origin,
        replacement,
        same && log.established() ? log : by.log(),
        by.node(),
        Math.max(generation, by.generation()),
        same ? roster.merged(by.roster()) : by.roster(),
        committed);
  }

  Membership knowing(Roster other) {
    return new Membership(
        directory, origin, replacement, log, node, generation, roster.merged(other), committed);
  }

  Membership committedUpTo(Position position) {
    return position.lsn() == 0 || position.compareTo(committed) <= 0
        ? this
        : new Membership(directory, origin, replacement, log, node, generation, roster, position);
  }

  /** The LSN up to which this replica must not remove its records. */
  long committedLsn() {
    return roster.surviving(committed).lsn();
  }
}
