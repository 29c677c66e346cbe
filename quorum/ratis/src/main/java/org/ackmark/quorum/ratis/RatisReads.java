package org.ackmark.quorum.ratis;

/** The read consistency modes of a {@link RatisStore}. */
public enum RatisReads {
  /**
   * The leader first asks a majority whether it still leads, and applies everything that was
   * committed when the read arrived (ReadIndex; Ongaro's thesis, 6.4). Reads are linearizable with
   * the writes, with one gap: Ratis 3.3.0 asks only once for each commit index, so a leader that is
   * cut off may answer until it steps down.
   */
  LINEARIZABLE,
  /**
   * Ratis' default. A replica that believes it is the leader answers from its applied state without
   * asking the others. A leader that was separated from the group and does not know of its
   * successor returns old values.
   */
  DEFAULT
}
