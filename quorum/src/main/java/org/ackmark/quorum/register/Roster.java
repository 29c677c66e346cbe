package org.ackmark.quorum.register;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.quorum.Quorum;

/**
 * Says which directory serves each replica of a set of registers. Every replica stores a roster,
 * and coordinators merge those that they see and pass the result on. So the others find out when a
 * directory was emptied or exchanged. Immutable.
 *
 * <p>Coordinators have no leader that could choose an ID for the set. The directories identify it
 * instead: each roster names a majority, so two rosters of one set have a seat in common.
 *
 * @param members the numbers of the N replicas
 * @param inherited whether a directory held registers before it had a seat. A node without a seat
 *     may then have acknowledged writes too
 * @param leastW the lowest W of any coordinator, and so the fewest copies that a write may have
 */
record Roster(Set<Integer> members, Set<Seat> seats, boolean inherited, int leastW) {
  static final Roster EMPTY = new Roster(Set.of(), Set.of(), false, Quorum.MOST_REPLICAS);

  /** The generation of a node's first directory, which has nothing to regain. */
  static final long FIRST = 1;

  /**
   * The directory that serves a node.
   *
   * @param generation rises whenever the node is found to have lost its directory
   * @param directory the random ID that the directory got when it was first used
   */
  record Seat(int node, long generation, long directory) {}

  Roster {
    members = Set.copyOf(members);
    seats = Set.copyOf(seats);
  }

  boolean isEmpty() {
    return seats.isEmpty();
  }

  boolean isOfSameSet(Roster other) {
    return !Collections.disjoint(seats, other.seats);
  }

  /** The node's highest generation; 0 if it has never joined. */
  long generation(int node) {
    return seatsOf(node).mapToLong(Seat::generation).max().orElse(0);
  }

  /** Empty if the node has never joined, or if two directories were given its last generation. */
  Optional<Seat> seat(int node) {
    long last = generation(node);
    List<Seat> found = seatsOf(node).filter(seat -> seat.generation == last).toList();
    return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
  }

  boolean isCurrent(Seat seat) {
    return seat(seat.node).equals(Optional.of(seat));
  }

  /** Whether the roster names the directory that the node had first. */
  boolean hasFirstSeat(int node) {
    return seatsOf(node).anyMatch(seat -> seat.generation == FIRST);
  }

  /** Whether the node had a seat before this one. */
  boolean hasPredecessor(Seat seat) {
    return seatsOf(seat.node).anyMatch(other -> other.generation < seat.generation);
  }

  private Stream<Seat> seatsOf(int node) {
    return seats.stream().filter(seat -> seat.node == node);
  }

  /** Keeps each node's last seats, and its earliest ones, by which an absent replica is known. */
  Roster merged(Roster other) {
    Set<Seat> all = new HashSet<>(seats);
    all.addAll(other.seats);
    all.removeIf(seat ->
        seat.generation > FIRST + 1
            && seat.generation < Math.max(generation(seat.node), other.generation(seat.node)));
    return new Roster(
        isEmpty() ? other.members : members,
        all,
        inherited || other.inherited,
        Math.min(leastW, other.leastW));
  }
}
