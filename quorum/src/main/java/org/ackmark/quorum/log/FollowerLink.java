package org.ackmark.quorum.log;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.ackmark.quorum.log.LogReply.Description;
import org.ackmark.quorum.log.LogReply.Failed;
import org.ackmark.quorum.log.LogReply.Refused;
import org.ackmark.quorum.log.LogReply.Stands;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;

/**
 * The leader's connection to one follower. It asks the follower to describe itself, and checks that
 * against the log. Each later request names that opening of the replica, so after a restart the
 * directory is checked again before anything changes. A follower that matches gets the roster from
 * a {@link FollowerSession} and the records from a {@link FollowerFeed}.
 *
 * <p>Thread-safe; never blocks on disk I/O.
 */
final class FollowerLink {
  private final LogCluster cluster;
  private final Leadership lead;
  private final NodeId node;

  // guarded by this, as is all below
  private FollowerSession session; // null until a description is accepted, like the feed
  private FollowerFeed feed;
  private long meetings; // replies to requests from before the latest change of session are ignored
  private ReplicaStatus standing = ReplicaStatus.UNKNOWN;
  private boolean answered;
  private long heardNs;
  private long reachedLsn; // at the quorum's level, at the last tick
  private long keptUpNs; // when that LSN last rose, or was all that is wanted
  private String trouble = "";
  private int outrankedTicks = -1; // since it was found to have promised a higher term
  private Exception fatal; // ends the term, outside this monitor
  private long furthestLsn = -1;
  private long furthestSnapshotBytes;

  FollowerLink(Leadership lead, NodeId node) {
    this.cluster = lead.cluster;
    this.lead = lead;
    this.node = node;
    this.heardNs = cluster.timer().nowNs();
    this.keptUpNs = heardNs;
  }

  /** Begins with the description in the follower's promise, if there is one. */
  synchronized void begin(Optional<Description> promised) {
    if (promised.isPresent()) {
      answered = true;
      meet(promised.get());
    } else {
      describe();
    }
  }

  synchronized void pump() {
    if (session != null && !lead.isStopped()) {
      tell(session.urgentNotice(feed.adopted()));
    }
    if (session != null && session.isEnrolled() && !lead.isStopped()) {
      feed.pump();
    }
  }

  private void tell(RosterKeeper.Notice notice) {
    if (notice != null) {
      ask(
          notice.request(),
          reply -> {
            var _ = Stands.in(reply);
            session.answered(notice);
          });
    }
  }

  private void describe() {
    send(
        new LogRequest.Describe(),
        reply -> {
          String unusable = Description.troubleIn(reply);
          if (unusable.isEmpty()) {
            meet((Description) reply);
          } else {
            trouble = unusable;
          }
        });
  }

  /** Sends a request in this session. {@code answered} gets only replies that do not end it. */
  void ask(LogRequest request, Consumer<LogReply> served) {
    if (session == null) {
      return; // the request before this one was too large
    }
    send(
        new LogRequest.Addressed(session.id(), lead.lsnAt(Level.SYNCED), request),
        reply -> {
          switch (reply) {
            case Failed failed when !(request instanceof LogRequest.Install) ->
                fail(failed.reason());
            case Refused _, Description _ -> { // it has promised a higher term, or restarted
              fail("");
              describe();
            }
            default -> served.accept(reply);
          }
        });
  }

  private void send(LogRequest request, Consumer<LogReply> handler) {
    long meeting = meetings;
    try {
      cluster.send(
          node, request, (_, reply) -> lead.guarded(() -> replied(meeting, reply, handler)));
    } catch (MessageTooLargeException e) {
      fail(e.getMessage()); // reported to callers that wait for the record
    }
  }

  private void replied(long meeting, Message message, Consumer<LogReply> handler) {
    LogReply reply = LogReply.of(message);
    Exception ending;
    synchronized (this) {
      if (lead.isStopped() || meeting != meetings) {
        return;
      }
      answered = true;
      heardNs = cluster.timer().nowNs();
      handler.accept(reply);
      count();
      ending = fatal;
    }
    if (ending != null) {
      lead.over(ending);
    }
    lead.update();
    pump();
  }

  /** Under the monitor, so that no report of an earlier opening counts after this one has begun. */
  private void count() {
    ReplicaStatus adopted = session == null ? null : feed.adopted();
    if (adopted != null) {
      standing = adopted;
      trouble = "";
      if (session.counts() && lead.marks.heard(node, adopted)) {
        session.reached(0);
      }
    }
  }

  /** Ends the session; the next one begins with a description, after one retry interval. */
  void fail(String reason) {
    trouble = reason;
    meetings++;
    lead.marks.lose(node);
    if (session != null) {
      feed.end();
      session = null;
    }
  }

  private void meet(Description found) {
    standing = found.standing();
    IdentityCheck.Finding finding = lead.keeper.check(node, found);
    Term promised = standing.promised();
    boolean mismatch = finding.role() == IdentityCheck.Role.MISMATCH;
    outrankedTicks = !mismatch && promised.isAbove(lead.term) ? Math.max(outrankedTicks, 0) : -1;
    lead.marks.forget(node);
    if (mismatch) {
      trouble = finding.reason();
    } else if (standing.adopted().isAbove(lead.term)) {
      fatal = new DeposedException(lead.term, standing.adopted());
    } else if (outrankedTicks >= 0) {
      trouble = "the replica has promised term=" + promised + " to a start that has not succeeded";
    } else {
      meetings++;
      feed = new FollowerFeed(lead, this); // first, so that no error leaves a session without one
      session = lead.admit(node, found, finding);
    }
  }

  /** Only what no earlier session has achieved is progress, so that a start comes to an end. */
  void advanced(long lsn, long snapshotBytes) {
    if (lsn > furthestLsn || snapshotBytes > furthestSnapshotBytes) {
      furthestLsn = Math.max(furthestLsn, lsn);
      furthestSnapshotBytes = Math.max(furthestSnapshotBytes, snapshotBytes);
      trouble = "";
      lead.progressed();
    }
  }

  /** Enters the follower's progress in the roster. */
  synchronized void report(long committedLsn) {
    if (session != null && session.counts() && feed.adopted() != null) {
      session.reached(Math.min(committedLsn, feed.adopted().durableLsn()));
    }
  }

  /** Called once in each retry interval. */
  synchronized void tick() {
    if (session != null && (!session.isCurrent() || silenceNs() >= cluster.timeoutNs())) {
      fail(""); // which also gives up what is kept for the follower
    }
    noteLag();
    if (lead.isStopped()) {
      return;
    }
    if (session == null) {
      outrankedTicks += outrankedTicks >= 0 ? 1 : 0;
      describe();
      return;
    }
    if (session.isEnrolled()) {
      feed.tick(heardNs);
    }
    share();
    pump();
  }

  /** A follower whose disk is stuck still answers. */
  private void noteLag() {
    Level level = cluster.quorum().level();
    long lsn = standing.lsnAt(level);
    if (session == null || lsn != reachedLsn || lsn >= lead.wanted.lsnFrom(level)) {
      reachedLsn = lsn;
      keptUpNs = cluster.timer().nowNs();
    }
  }

  /** Tells the follower of the members' progress. */
  synchronized void share() {
    if (session != null) {
      tell(session.tick());
    }
  }

  synchronized void hurry() {
    if (session != null && session.isEnrolled()) {
      feed.hurry();
    }
  }

  synchronized void stop() {
    if (session != null) {
      feed.end();
    }
  }

  private long silenceNs() {
    return cluster.timer().nowNs() - heardNs;
  }

  /** An idle follower is probed at every second tick at the latest. */
  private boolean isSilent() {
    return silenceNs() > 3 * cluster.options().retry().toNanos();
  }

  /** Whether the follower, by its latest report, has records to sync before it adopts the term. */
  synchronized boolean mustSyncToAdopt() {
    ReplicaStatus latest = feed == null || feed.standing() == null ? standing : feed.standing();
    return !lead.counts(latest) && latest.receivedLsn() > latest.durableLsn();
  }

  /** Whether the follower would promise a higher term. */
  synchronized boolean isAvailable() {
    return !isSilent() && (session != null ? session.counts() : outrankedTicks >= 0);
  }

  /** For how many retry intervals the follower has been bound by the promise of a higher term. */
  synchronized int outrankedTicks() {
    return isSilent() ? 0 : outrankedTicks;
  }

  /** The first record that the leader should keep for the follower. */
  synchronized long retainedLsn() {
    return session == null ? Long.MAX_VALUE : feed.retainedLsn();
  }

  /** Why the follower does not acknowledge records, or lacks its snapshot; empty if all is well. */
  synchronized String trouble() {
    if (!answered) {
      return trouble.isEmpty() ? "no answer yet" : trouble;
    }
    if (isSilent()) {
      return "no answer for "
          + silenceNs() / 1_000_000
          + " ms"
          + (trouble.isEmpty() ? "" : ", after: " + trouble);
    }
    if (!trouble.isEmpty()) {
      return trouble;
    }
    if (session != null && !feed.trouble().isEmpty()) {
      return feed.trouble();
    }
    if (session != null && !session.counts()) {
      return session.trouble();
    }
    if (session == null || feed.adopted() == null) {
      return "the replica is catching up";
    }
    long stuckNs = cluster.timer().nowNs() - keptUpNs;
    return stuckNs < cluster.timeoutNs()
        ? ""
        : "it answers, but no record after lsn=%s has reached %s for %s ms"
            .formatted(reachedLsn, cluster.quorum().level(), stuckNs / 1_000_000);
  }

  synchronized ReplicaState state() {
    Optional<Duration> sinceAnswer =
        Optional.of(Duration.ofNanos(silenceNs())).filter(_ -> answered);
    return ReplicaState.of(standing, sinceAnswer, trouble());
  }

  NodeId node() {
    return node;
  }
}
