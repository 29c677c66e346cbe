package org.ackmark.quorum.log;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.ackmark.quorum.net.NodeId;

/**
 * What one replica remembers of all members of its log. Leaders merge the rosters that they receive
 * and pass the result on, so a directory that was emptied or restored is found out by the others.
 *
 * @param members by node number; a node that has never joined is missing
 * @param truncated the latest term whose leader removed committed records with {@code
 *     truncateAfter}, and the lowest LSN after which any leader did. What is remembered from this
 *     term and earlier ones proves nothing above that LSN
 */
record Roster(Map<Integer, Member> members, Position truncated) {
  static final Roster EMPTY = new Roster(Map.of(), Position.NONE);

  /**
   * The directory that serves a member.
   *
   * @param directory the random ID that the directory got at its first opening
   * @param generation how often the member was found to have lost data
   * @param reached a term that the member has adopted, and committed records that it has synced
   */
  record Member(long directory, long generation, Position reached) {
    private static final Comparator<Member> BY_AGE =
        Comparator.comparingLong(Member::generation)
            .thenComparing(Member::reached)
            .thenComparingLong(Member::directory);

    private Member laterOf(Member other) {
      return BY_AGE.compare(this, other) >= 0 ? this : other;
    }
  }

  Roster {
    members = Map.copyOf(members);
  }

  Optional<Member> member(NodeId node) {
    return Optional.ofNullable(members.get(node.number()));
  }

  /** Keeps the later entry for the node. */
  Roster with(NodeId node, Member member) {
    return merged(new Roster(Map.of(node.number(), member), Position.NONE));
  }

  Roster truncatedAt(Position cut) {
    return merged(new Roster(Map.of(), cut));
  }

  Roster merged(Roster other) {
    Map<Integer, Member> all = new HashMap<>(members);
    other.members.forEach((node, member) -> all.merge(node, member, Member::laterOf));
    return new Roster(all, both(truncated, other.truncated));
  }

  private static Position both(Position one, Position other) {
    Position later = one.laterOf(other);
    return one.equals(Position.NONE) || other.equals(Position.NONE)
        ? later
        : new Position(later.term(), Math.min(one.lsn(), other.lsn()));
  }

  /** Returns the part of a remembered position that no truncation may have undone. */
  Position surviving(Position position) {
    return position.term().isAbove(truncated.term())
        ? position
        : new Position(position.term(), Math.min(position.lsn(), truncated.lsn()));
  }
}
