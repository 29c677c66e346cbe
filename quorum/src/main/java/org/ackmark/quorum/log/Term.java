package org.ackmark.quorum.log;

import org.ackmark.quorum.net.NodeId;

/**
 * A leader term, which identifies one start of a replicated log's leader. Terms increase
 * monotonically. Two leaders never have the same term. A leader persists each term before using it,
 * so it never reuses a term after a restart. Terms are distinct from the epoch numbers in a
 * replica's local log files.
 *
 * @param count the number of leader starts known to this leader, including its own start
 * @param leader the number of the leader's node
 */
public record Term(long count, int leader) implements Comparable<Term> {
  /** The term before the first start. */
  public static final Term NONE = new Term(0, 0);

  /** Validates the arguments. */
  public Term {
    if (count < 0 || leader < 0) {
      throw new IllegalArgumentException("count=" + count + " leader=" + leader);
    }
  }

  /** Returns the lowest term of the leader {@code self} above this one. */
  Term next(NodeId self) {
    return new Term(count + 1, self.number());
  }

  boolean isAbove(Term other) {
    return compareTo(other) > 0;
  }

  @Override
  public int compareTo(Term other) {
    int byCount = Long.compare(count, other.count);
    return byCount != 0 ? byCount : Integer.compare(leader, other.leader);
  }

  @Override
  public String toString() {
    return count + "." + leader;
  }
}
