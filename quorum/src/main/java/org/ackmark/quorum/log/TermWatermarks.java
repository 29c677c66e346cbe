package org.ackmark.quorum.log;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.ackmark.quorum.Quorum;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;

/**
 * Tracks the LSNs that a write quorum has received, written and synced during one leader term. For
 * a write quorum of size W, each of these three watermarks is the W-th largest LSN reported by the
 * replicas that have adopted the term. A watermark never decreases. Thread-safe.
 */
final class TermWatermarks {
  private final Term term;
  private final Replica own;
  private final Tail tail;
  private final Quorum quorum;
  private final Rules rules;
  private final Map<NodeId, ReplicaStatus> followers = new HashMap<>(); // guarded by this
  private final Set<NodeId> lost = new HashSet<>(); // guarded by this
  private boolean frozen; // guarded by this
  private volatile long receivedLsn; // written under this, as are all below
  private volatile long writtenLsn;
  private volatile long durableLsn;
  private volatile long copiedLsn;

  TermWatermarks(Term term, Replica own, Tail tail, Quorum quorum, Rules rules) {
    this.term = term;
    this.own = own;
    this.tail = tail;
    this.quorum = quorum;
    this.rules = rules;
  }

  long lsnAt(Level level) {
    return switch (level) {
      case RECEIVED -> receivedLsn;
      case WRITTEN -> writtenLsn;
      case SYNCED -> durableLsn;
    };
  }

  /**
   * Returns the last record that every replica has written; 0 while one has not adopted the term.
   * It goes back when a replica loses records in a restart.
   */
  long copiedLsn() {
    return copiedLsn;
  }

  /**
   * Notes a follower's state if it counts in this term. The network's threads may deliver states
   * out of order. Returns whether the follower did not count before.
   */
  synchronized boolean heard(NodeId follower, ReplicaStatus standing) {
    int before = followers.size();
    lost.remove(follower);
    if (rules.counts(standing, term)) {
      followers.merge(follower, standing, ReplicaStatus::laterOf);
    }
    return followers.size() > before;
  }

  /** Drops what a follower has reported, because it may have restarted with less. */
  synchronized void forget(NodeId follower) {
    followers.remove(follower);
  }

  /** Notes that a follower has failed or is silent, until it is heard again. Its LSNs stay. */
  synchronized void lose(NodeId follower) {
    lost.add(follower);
  }

  /** Whether W replicas can still raise the watermarks. */
  synchronized boolean hasQuorum() {
    return adopters() - lost.stream().filter(followers::containsKey).count() >= quorum.w();
  }

  /** Keeps the watermarks where they are. */
  synchronized void freeze() {
    frozen = true;
  }

  synchronized int adopters() {
    return 1 + followers.size();
  }

  /** Returns whether a watermark has moved. */
  synchronized boolean update() {
    long lastLsn = tail.lastLsn();
    long ownDurableLsn = rules.ownLsnAt(own.log(), Level.SYNCED); // lowest first
    long ownWrittenLsn = rules.ownLsnAt(own.log(), Level.WRITTEN);
    long ownReceivedLsn = rules.ownLsnAt(own.log(), Level.RECEIVED);
    if (frozen || !own.promised().equals(term)) {
      return false; // its log may have been truncated, and hold another leader's records
    }
    long received = reached(Level.RECEIVED, ownReceivedLsn, lastLsn);
    long written = reached(Level.WRITTEN, ownWrittenLsn, lastLsn);
    long durable = reached(Level.SYNCED, ownDurableLsn, lastLsn);
    boolean moved = received > receivedLsn || written > writtenLsn || durable > durableLsn;
    receivedLsn = Math.max(receivedLsn, received); // highest first
    writtenLsn = Math.max(writtenLsn, written);
    durableLsn = Math.max(durableLsn, durable);
    copiedLsn =
        Math.min(lastLsn, Arrays.stream(lsnsAt(Level.WRITTEN, ownWrittenLsn)).min().orElse(0));
    return moved;
  }

  private long reached(Level level, long ownLsn, long lastLsn) {
    return Math.min(lastLsn, rules.reached(lsnsAt(level, ownLsn), quorum));
  }

  /** Returns the LSNs of all N replicas; 0 for those that have not adopted the term. */
  private long[] lsnsAt(Level level, long ownLsn) {
    long[] lsns = new long[quorum.n()];
    int next = 0;
    lsns[next++] = ownLsn;
    for (ReplicaStatus standing : followers.values()) {
      lsns[next++] = standing.lsnAt(level);
    }
    return lsns;
  }
}
