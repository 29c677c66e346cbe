package org.ackmark.quorum.register;

import java.util.Optional;
import org.ackmark.wal.store.Bytes;

/**
 * Records whose replica a store is, and what it knows of the other replicas. The store keeps it
 * under {@link #KEY}, with the revision as its version. Immutable.
 *
 * @param directory a random ID, drawn when the store is first used
 * @param revision rises with every change
 * @param node the number of its node; {@link #NO_NODE} until it has a seat
 * @param generation that of the seat for which it has been filled; 0 if it began empty and has not
 *     been filled
 * @param acceptsLoss whether an operator allows it to be filled from too few replicas
 * @param fillFrom the first key that it has not been given for its present seat
 */
record Identity(
    long directory,
    long revision,
    int node,
    long generation,
    boolean acceptsLoss,
    Bytes fillFrom,
    Roster roster) {
  /** No register may have this key. */
  static final Bytes KEY = Bytes.utf8("\0ackmark.replica");

  static final int NO_NODE = -1;

  /** A store that holds registers already is taken on trust, so it needs no filling. */
  static Identity first(long directory, boolean holdsRegisters) {
    long generation = holdsRegisters ? Roster.FIRST : 0;
    return new Identity(directory, 1, NO_NODE, generation, false, Bytes.EMPTY, Roster.EMPTY);
  }

  /** Differs between directories and between revisions. */
  long stamp() {
    return directory + revision;
  }

  /** Whether it held registers before it had an identity, and has no seat yet. */
  boolean isInherited() {
    return node == NO_NODE && generation == Roster.FIRST;
  }

  /** Whether it has been filled for the seat that its node has in this roster. */
  boolean holdsSeat(int number, Roster known) {
    return known.isCurrent(new Roster.Seat(number, generation, directory));
  }

  /** Whether its own roster shows that it may lack writes that its node has acknowledged. */
  boolean isBehind() {
    return roster.generation(node) > Roster.FIRST && !holdsSeat(node, roster);
  }

  /** Takes over a coordinator's roster, unless that is meant for another directory. */
  Identity enrolled(Upkeep.Enrol by) {
    if (!isMeantBy(by)) {
      return this;
    }
    Roster all = roster.merged(by.roster());
    Bytes from = all.seat(by.node()).equals(roster.seat(by.node())) ? fillFrom : Bytes.EMPTY;
    return all.equals(roster)
        ? this
        : new Identity(directory, revision + 1, by.node(), generation, acceptsLoss, from, all);
  }

  private boolean isMeantBy(Upkeep.Enrol by) {
    return by.directory() == directory
        && (node == NO_NODE || (node == by.node() && roster.isOfSameSet(by.roster())));
  }

  /** Returns the identity after this page; empty unless it is the page that comes next. */
  Optional<Identity> filled(Upkeep.Fill by) {
    Identity known = enrolled(by.enrol());
    if (!isMeantBy(by.enrol())
        || !known.roster.isCurrent(new Roster.Seat(known.node, by.generation(), directory))
        || generation >= by.generation()
        || !known.fillFrom.equals(by.from())) {
      return Optional.empty();
    }
    boolean last = by.page().isLast();
    return Optional.of(
        new Identity(
            directory,
            revision + 1,
            known.node,
            last ? by.generation() : generation,
            acceptsLoss && !last,
            by.page().next(),
            known.roster));
  }

  /** Returns the identity that its store would get if it had none. */
  Identity forgotten(long newDirectory) {
    return new Identity(
        newDirectory, revision + 1, NO_NODE, Roster.FIRST, false, Bytes.EMPTY, Roster.EMPTY);
  }

  Identity acceptingLoss() {
    return new Identity(directory, revision + 1, node, generation, true, fillFrom, roster);
  }
}
