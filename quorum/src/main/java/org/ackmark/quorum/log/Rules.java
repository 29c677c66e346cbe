package org.ackmark.quorum.log;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Arrays;
import java.util.OptionalLong;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;

/**
 * The safety rules of the log replication protocol, which the package comment proves correct.
 * Mutation tests override one rule at a time and check that records are then lost. Stateless.
 */
class Rules {
  static final Rules CORRECT = new Rules();

  private static final SecureRandom RANDOM = new SecureRandom();

  /** The checks that protect a log from its operator, and from a damaged replica. */
  enum Guard {
    OTHER_LOG,
    OTHER_NODE,
    OTHER_QUORUM,
    OTHER_SNAPSHOT_SETTING,
    EMPTY_DIRECTORY,
    OLDER_COPY,
    OTHER_SESSION,
    COMMITTED_RECORDS,
    SENDER_OF_STORE,
    RECEIVER_OF_STORE,
    LEADER_WITHOUT_SNAPSHOT,
    REPLICA_AHEAD
  }

  boolean guards(Guard guard) {
    return true;
  }

  /**
   * How many terms of discarded records a replica remembers. They tell a backup, or a replica that
   * was away, whether the log continues its records.
   */
  int rememberedTerms() {
    return 240;
  }

  /**
   * The time before each background check of a snapshot. A simulation gets none, because the time
   * is that of the real clock, which a simulation does not advance.
   */
  Duration snapshotRest(Workers workers) {
    boolean simulated = workers instanceof ExecutorWorkers && !workers.mayBlock();
    return simulated ? Duration.ZERO : Duration.ofHours(6);
  }

  /** Returns a number that no other log, directory or opening has; never 0. */
  long randomId() {
    return RANDOM.nextLong() | Long.MIN_VALUE;
  }

  /** Returns the next term of a leader that knows of no higher one than {@code highest}. */
  Term next(Term highest, NodeId self) {
    return highest.next(self, randomId());
  }

  boolean refuses(Term leader, Term promised) {
    return promised.isAbove(leader);
  }

  /**
   * The number of promises that a leader needs before it decides: N − W + 1, to know every
   * acknowledged record, but at least W. A leader needs W replicas to serve anyway, and so learns
   * of a higher term while it can still choose one above.
   */
  int promisesNeeded(Quorum quorum) {
    return Math.max(quorum.n() - quorum.w() + 1, quorum.w());
  }

  /** How many of these promises must come from replicas that have lost nothing. */
  int witnessesNeeded(Quorum quorum) {
    return Math.min(quorum.n() - quorum.w() + 1, promisesNeeded(quorum));
  }

  /**
   * How many other replicas must have stored a member's new generation before it counts again. The
   * member may have forgotten a promise, and every set of promises includes one of these replicas.
   */
  int confirmationsNeeded(Quorum quorum) {
    return Math.min(quorum.n() - quorum.w() + 1, quorum.w());
  }

  boolean better(LogReply.Promise one, LogReply.Promise other) {
    int byTerm = one.standing().adopted().compareTo(other.standing().adopted());
    return byTerm != 0 ? byTerm > 0 : one.history().lastLsn() > other.history().lastLsn();
  }

  /** How much of its records a replica keeps when it takes over a leader's history. */
  OptionalLong keeps(History own, History leaders) {
    return own.agreesUpTo(leaders);
  }

  /** Replicas, including the leader, that must have adopted the term before the leader serves. */
  int adoptersNeeded(Quorum quorum) {
    return quorum.w();
  }

  boolean counts(ReplicaStatus standing, Term leader) {
    return standing.adopted().equals(leader);
  }

  long ownLsnAt(Wal own, Level level) {
    return switch (level) {
      case RECEIVED -> own.appendedLsn();
      case WRITTEN -> own.writtenLsn();
      case SYNCED -> own.durableLsn();
    };
  }

  /** Returns the LSN that W of the replicas have reached; sorts {@code lsns}, those of all N. */
  long reached(long[] lsns, Quorum quorum) {
    Arrays.sort(lsns);
    return lsns[lsns.length - quorum.w()];
  }

  long lowWaterLsn(long leaders, long ownDurableLsn) {
    return Math.min(leaders, ownDurableLsn + 1);
  }
}
