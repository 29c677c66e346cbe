package org.ackmark.quorum.log;

/** A point in a replicated log's history. Positions are ordered by term, and then by LSN. */
record Position(Term term, long lsn) implements Comparable<Position> {
  static final Position NONE = new Position(Term.NONE, 0);

  Position laterOf(Position other) {
    return compareTo(other) >= 0 ? this : other;
  }

  @Override
  public int compareTo(Position other) {
    int byTerm = term.compareTo(other.term);
    return byTerm != 0 ? byTerm : Long.compare(lsn, other.lsn);
  }

  @Override
  public String toString() {
    return "term=" + term + " lsn=" + lsn;
  }
}
