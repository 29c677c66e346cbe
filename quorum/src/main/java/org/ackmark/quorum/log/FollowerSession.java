package org.ackmark.quorum.log;

import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;

/**
 * The leader's dealings with one opening of a follower, apart from records: it keeps the follower's
 * roster up to date, and lets a follower that was behind count again. Guarded by the monitor of the
 * {@link FollowerLink}.
 */
final class FollowerSession {
  private final RosterKeeper keeper;
  private final NodeId node;
  private final RosterKeeper.Admission admission;
  private final Level safest;

  private long generation; // in which the follower may count; 0 while it is behind
  private long sentVersion;
  private long storedVersion;
  private Roster toldRoster = Roster.EMPTY;
  private boolean counts;

  FollowerSession(
      RosterKeeper keeper, NodeId node, RosterKeeper.Admission admission, Level safest) {
    this.keeper = keeper;
    this.node = node;
    this.admission = admission;
    this.safest = safest;
    this.counts = !admission.isBehind();
    this.generation = counts ? admission.member().generation() : 0;
  }

  long id() {
    return admission.session();
  }

  /** Whether the follower has stored whose replica it is, and may get records. */
  boolean isEnrolled() {
    return storedVersion > 0;
  }

  boolean counts() {
    return counts;
  }

  boolean isCurrent() {
    return keeper.isCurrent(node, admission.member());
  }

  /** Why the follower does not count; empty when it does. */
  String trouble() {
    if (counts) {
      return "";
    }
    if (keeper.isConfirmed(admission)) {
      return admission.finding().reason();
    }
    String lost = keeper.lostQuorum();
    return lost.isEmpty()
        ? "it has lost data, and too few other replicas answer to readmit it"
        : lost;
  }

  /**
   * Returns what the follower must be told now, or null.
   *
   * @param adopted the follower's state if it has adopted the term, or null
   */
  RosterKeeper.Notice urgentNotice(ReplicaStatus adopted) {
    if (!counts && generation == 0 && hasCaughtUp(adopted)) {
      generation = admission.member().generation();
      sentVersion = 0;
    }
    // The leader stores a new member first, so that it still knows the member after a crash.
    if (sentVersion == keeper.version() || !isEnrolled() && !keeper.isStoredByLeader(admission)) {
      return null;
    }
    RosterKeeper.Notice notice = keeper.notice(node, generation, true);
    sentVersion = notice.version();
    return notice;
  }

  private boolean hasCaughtUp(ReplicaStatus adopted) {
    return adopted != null
        && adopted.lsnAt(safest) >= admission.targetLsn()
        && keeper.isConfirmed(admission);
  }

  /** Called once in each retry interval. Returns news that need not be stored, or null. */
  RosterKeeper.Notice tick() {
    if (storedVersion < sentVersion || generation > 0 && !counts) {
      sentVersion = 0; // the notice or its reply may be lost
      return null;
    }
    return isEnrolled() && !toldRoster.equals(keeper.roster())
        ? keeper.notice(node, generation, false)
        : null;
  }

  void answered(RosterKeeper.Notice notice) {
    toldRoster = notice.request().roster();
    if (notice.request().durably()) {
      storedVersion = Math.max(storedVersion, notice.version());
      counts |= notice.request().generation() == admission.member().generation();
      if (counts) {
        keeper.stored(node, notice.version());
      }
    }
  }

  /** Notes the progress of a follower that counts and has adopted the term. */
  void reached(long lsn) {
    keeper.reached(node, admission.member(), lsn);
  }
}
