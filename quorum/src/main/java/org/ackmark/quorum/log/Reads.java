package org.ackmark.quorum.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.commit.Epoch;

/** Reads what W replicas have from the leader's own log. Thread-safe. */
final class Reads {
  private final ScopedValue<Boolean> visiting = ScopedValue.newInstance();
  private final Leader leader;
  private final Wal own;

  Reads(Leader leader, Wal own) {
    this.leader = leader;
    this.own = own;
  }

  /** Whether the calling thread is in a visitor of this log. */
  boolean isInside() {
    return visiting.isBound();
  }

  /** Refuses a visitor, because the call would wait for the visitor's own replay. */
  void requireOutside(String call) {
    if (isInside()) {
      throw new IllegalStateException(
          "call=" + call + ": it waits for all replays, so a visitor must not make it");
    }
  }

  /** W replicas must have written {@code toLsn}. */
  long replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    requireFrom(fromLsn);
    if (fromLsn > toLsn) {
      return fromLsn - 1;
    }
    leader.awaitOwnWritten(toLsn);
    return ScopedValue.where(visiting, true).call(() -> own.replay(fromLsn, toLsn, visitor));
  }

  private void requireFrom(long fromLsn) {
    if (fromLsn < own.firstLsn()) {
      throw new IllegalArgumentException("fromLsn=" + fromLsn + " firstLsn=" + own.firstLsn());
    }
  }

  long follow(long fromLsn, Level level, RecordVisitor visitor)
      throws IOException, InterruptedException {
    requireOutside("follow");
    Follower follower = new Follower(fromLsn, visitor);
    try {
      while (!Thread.interrupted()) {
        IOException ended = leader.ended(); // first: what it has reached by then is visited
        follower.visitUpTo(level);
        if (ended != null) {
          leader.requireWorking();
        }
        leader.awaitPassively(follower.visitedLsn + 1, follower.epoch, level);
      }
    } catch (WalClosedException e) {
      if (leader.ended() == null) {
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

    void visitUpTo(Level level) throws IOException {
      Epoch present = leader.epoch();
      epoch.requireKept(visitedLsn);
      epoch = present;
      try {
        replay(visitedLsn + 1, leader.lsnAt(level), this::visit);
      } catch (IllegalArgumentException e) {
        if (visitedLsn + 1 >= own.firstLsn()) {
          throw e;
        }
        throw new IOException("lsn=" + (visitedLsn + 1) + " was removed before it was visited", e);
      }
    }

    private void visit(long lsn, ByteBuffer record) throws IOException {
      epoch.requireKept(lsn); // otherwise this is a later record with the same LSN
      visitor.visit(lsn, record);
      visitedLsn = lsn;
    }
  }
}
