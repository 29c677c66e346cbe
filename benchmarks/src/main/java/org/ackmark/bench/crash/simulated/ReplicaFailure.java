package org.ackmark.bench.crash.simulated;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;

/**
 * A scenario in which some replicas of a log lose power simultaneously. Determines from the quorum
 * rules whether a leader can start afterwards, and whether acknowledged records must survive.
 * Immutable.
 *
 * @param failing the indexes of the replicas that lose power; replica 0 is the leader
 */
record ReplicaFailure(Quorum quorum, Set<Integer> failing, Fate fate) {
  private static final int LEADER = 0;

  ReplicaFailure {
    failing = Set.copyOf(failing);
    if (failing.isEmpty() || failing.stream().anyMatch(it -> it < 0 || it >= quorum.n())) {
      throw new IllegalArgumentException("failing=" + failing + " n=" + quorum.n());
    }
  }

  boolean hits(int replica) {
    return failing.contains(replica);
  }

  /** Returns whether this replica led and has kept its power, so that nobody replaces it. */
  boolean stillLeads(int replica) {
    return replica == LEADER && !hits(LEADER);
  }

  /** Returns the replicas that can take part in the next start of a leader. */
  List<Integer> available() {
    return IntStream.range(0, quorum.n())
        .filter(replica -> fate == Fate.BACK || !hits(replica))
        .boxed()
        .toList();
  }

  static int neededForStart(Quorum quorum) {
    return Math.max(quorum.n() - quorum.w() + 1, quorum.w());
  }

  boolean leaderStarts() {
    return available().size() >= neededForStart(quorum);
  }

  /** Returns whether the rules guarantee that no acknowledged record is lost. */
  boolean promised() {
    if (!hits(LEADER)) {
      return true; // it has every record
    }
    if (fate == Fate.AWAY) {
      return failing.size() < quorum.w();
    }
    return new Quorum(quorum.n(), neededForStart(quorum), quorum.w(), quorum.level())
        .meetsAfterAmnesia(failing.size());
  }
}
