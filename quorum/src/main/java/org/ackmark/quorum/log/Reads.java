package org.ackmark.quorum.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.commit.Epoch;

/**
 * Replays and tails a replicated log. It reads the leader's local log, up to the last record that a
 * write quorum has stored. Thread-safe.
 */
final class Reads {
  /**
   * After so many records a follower that is behind checks for an interrupt, and frees segments.
   */
  private static final int FOLLOWED_AT_ONCE = 256;

  private final BooleanSupplier closing;
  private final Leader leader;
  private final Wal own;
  private final TruncationLock gate;

  Reads(Leader leader, Wal own, TruncationLock gate, BooleanSupplier closing) {
    this.closing = closing;
    this.leader = leader;
    this.own = own;
    this.gate = gate;
  }

  long replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    return gate.betweenCuts(
        "replay",
        () -> read(fromLsn, Math.min(toLsn, leader.leadership().lsnAt(Level.WRITTEN)), visitor));
  }

  /** W replicas must have written {@code toLsn}. */
  private long read(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    requireFrom(fromLsn);
    if (fromLsn > toLsn) {
      return fromLsn - 1;
    }
    leader.awaitOwnWritten(toLsn);
    return own.replay(fromLsn, toLsn, visitor);
  }

  private void requireFrom(long fromLsn) {
    if (fromLsn < own.firstLsn()) {
      throw new IllegalArgumentException(
          "fromLsn="
              + fromLsn
              + " firstLsn="
              + own.firstLsn()
              + ": earlier records have been deleted");
    }
  }

  long follow(long fromLsn, Level level, RecordVisitor visitor)
      throws IOException, InterruptedException {
    gate.requireMayWait("follow");
    Follower follower = new Follower(fromLsn, visitor);
    try {
      while (!Thread.interrupted()) {
        IOException ended = leader.ended(); // first: what it has reached by then is visited
        long visitedLsn = gate.betweenCuts("follow", () -> follower.visitUpTo(level));
        if (ended != null && visitedLsn >= leader.lsnAt(level)) {
          leader.requireWorking();
        }
        leader.awaitPassively(follower.visitedLsn + 1, follower.epoch, level);
      }
    } catch (WalClosedException e) {
      if (!closing.getAsBoolean()) {
        throw e; // the visitor's, of another log
      }
      return follower.visitedLsn;
    }
    throw new InterruptedException();
  }

  private final class Follower {
    private final RecordVisitor visitor;
    private Epoch epoch = leader.epoch(); // in which the visited record was last known to exist
    private long visitedLsn;

    Follower(long fromLsn, RecordVisitor visitor) {
      requireFrom(fromLsn);
      if (fromLsn > leader.appendedLsn() + 1) {
        throw new IllegalArgumentException(
            "fromLsn=" + fromLsn + " appendedLsn=" + leader.appendedLsn());
      }
      this.visitor = visitor;
      this.visitedLsn = fromLsn - 1;
    }

    long visitUpTo(Level level) throws IOException {
      epoch.requireKept(visitedLsn);
      epoch = leader.epoch();
      try {
        long toLsn = Math.min(leader.lsnAt(level), visitedLsn + FOLLOWED_AT_ONCE);
        return read(visitedLsn + 1, toLsn, this::visit);
      } catch (IllegalArgumentException e) {
        if (visitedLsn + 1 >= own.firstLsn()) {
          throw e;
        }
        throw new IOException(
            "lsn=" + (visitedLsn + 1) + " was removed from the log before it was read", e);
      }
    }

    private void visit(long lsn, ByteBuffer record) throws IOException {
      if (closing.getAsBoolean()) {
        throw new WalClosedException("the replicated log is closed, lsn=" + lsn);
      }
      visitor.visit(lsn, record);
      visitedLsn = lsn;
    }
  }
}
