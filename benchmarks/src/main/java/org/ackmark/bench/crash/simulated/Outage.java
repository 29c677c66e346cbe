package org.ackmark.bench.crash.simulated;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.ackmark.quorum.Quorum;
import org.ackmark.results.judge.crash.ReplicaLoss.Fate;
import org.ackmark.wal.Level;

/**
 * Some replicas that fail at once. The rules of a quorum say whether a leader can start afterwards,
 * and whether acknowledged writes must survive. Immutable.
 *
 * @param quorum the one that is claimed; a control runs a weaker one
 * @param failing the ranks of the replicas that fail: 0 is the leader, and the last ones may lag
 */
record Outage(Quorum quorum, Set<Integer> failing, Fate fate) {
  static final int LEADER = 0;

  Outage {
    failing = Set.copyOf(failing);
    if (failing.isEmpty() || failing.stream().anyMatch(it -> it < 0 || it >= quorum.n())) {
      throw new IllegalArgumentException("failing=" + failing + " n=" + quorum.n());
    }
  }

  /** Returns the worst outage of so many replicas: the leader, and followers that do not lag. */
  static Outage ofFirst(int replicas, Quorum quorum, Fate fate) {
    return new Outage(
        quorum, IntStream.range(0, replicas).boxed().collect(Collectors.toSet()), fate);
  }

  boolean hits(int rank) {
    return failing.contains(rank);
  }

  boolean hitsAll() {
    return failing.size() == quorum.n();
  }

  /** Returns whether all replicas lose power and come back. */
  boolean isBlackout() {
    return hitsAll() && fate == Fate.BACK;
  }

  static int neededForStart(Quorum quorum) {
    return Math.max(quorum.n() - quorum.w() + 1, quorum.w());
  }

  boolean leaderStarts() {
    return quorum.n() - (fate.mayStayAway() ? failing.size() : 0) >= neededForStart(quorum);
  }

  /** Returns whether the rules guarantee that no acknowledged write is lost. */
  boolean promised() {
    if (!hits(LEADER)) {
      return true; // it has every write
    }
    boolean copyLeft = failing.size() < quorum.w();
    boolean copyFound =
        new Quorum(quorum.n(), neededForStart(quorum), quorum.w(), quorum.level())
            .meetsAfterAmnesia(failing.size());
    return switch (fate) {
      case AWAY -> copyLeft;
      case BACK -> copyFound;
      case AWAY_OR_BACK -> copyLeft && copyFound;
      case KILLED -> copyFound || quorum.level() != Level.RECEIVED;
    };
  }
}
