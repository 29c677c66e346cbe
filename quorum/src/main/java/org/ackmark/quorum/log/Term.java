package org.ackmark.quorum.log;

import org.ackmark.quorum.net.NodeId;

/**
 * A leader term, which identifies one start of a replicated log's leader. Terms increase
 * monotonically, and two starts never have the same term. Terms are distinct from the epoch numbers
 * in a replica's local log files.
 *
 * @param count grows with each start. Its upper 32 bits count the starts known to this leader. The
 *     lower ones hold the node's number and a random number, so that a leader whose directory was
 *     restored from a copy does not repeat a term. A count below 2³² is a plain number of starts
 * @param leader the number of the leader's node
 */
record Term(long count, int leader) implements Comparable<Term> {
  /** The term before the first start. */
  public static final Term NONE = new Term(0, 0);

  private static final int RANDOM_BITS = 24;
  private static final int MAX_RANK = 255;

  /** Validates the arguments. */
  public Term {
    if (count < 0 || leader < 0) {
      throw new IllegalArgumentException("count=" + count + " leader=" + leader);
    }
  }

  /** Returns a term of the leader {@code self} with one more start than this one. */
  Term next(NodeId self, long random) {
    long rank = Math.min(self.number(), MAX_RANK); // so that chance does not decide between nodes
    long low = (rank << RANDOM_BITS) | (random & ((1 << RANDOM_BITS) - 1));
    return new Term(((starts() + 1) << Integer.SIZE) | low, self.number());
  }

  long starts() {
    return (count >>> Integer.SIZE) == 0 ? count : count >>> Integer.SIZE;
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
    return starts() + "." + leader;
  }
}
