package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.Optional;
import org.ackmark.quorum.log.InFlightRequests.Flight;
import org.ackmark.quorum.log.LogReply.Stands;
import org.ackmark.quorum.log.LogReply.Wants;
import org.ackmark.wal.Level;

/**
 * Sends the leader's log to one opening of a follower. Once the follower has joined the leader's
 * term, records are sent without waiting for each reply, up to a limit on the bytes in flight.
 * Records for an up-to-date follower come from an in-memory cache, and records for a lagging
 * follower are read from the leader's log. If that log no longer has the required records, a
 * snapshot is sent.
 *
 * <p>Nothing is sent again because time has passed, which would flood a narrow link. Only a reply
 * shows that a message was lost. Guarded by the monitor of the {@link FollowerLink}; never blocks
 * on disk I/O.
 */
final class FollowerFeed {
  /** Under load callers and replies come sooner, so the timer's thread should wake seldom. */
  private static final long MIN_WAKE_NS = 1_000_000;

  private final LogCluster cluster;
  private final Leadership lead;
  private final FollowerLink link;
  private final SnapshotSender shipping;
  private final Retention retention;
  private final Portion portion;
  private final InFlightRequests flights;

  private ReplicaStatus standing; // null before the first reply
  private boolean greeted; // has reported how much of the term's history it has
  private boolean adopted;
  private boolean live; // keeps up, so the cache serves it even below the low-water mark
  private boolean reading; // from the leader's log
  private boolean waking; // a call of wake is scheduled
  private boolean ended;
  private long sentLsn;
  private long resumptions;
  private AwaitedLsns asked = new AwaitedLsns(); // levels requested for records that were sent

  FollowerFeed(Leadership lead, FollowerLink link) {
    this.cluster = lead.cluster;
    this.lead = lead;
    this.link = link;
    this.shipping = new SnapshotSender(lead, link, this);
    this.retention = new Retention(lead.tail, cluster.options().tailBytes());
    this.portion = new Portion(cluster);
    this.flights = new InFlightRequests(cluster.options().windowBytes());
  }

  /** The follower's state if it has adopted the term, or null. */
  ReplicaStatus adopted() {
    return adopted ? standing : null;
  }

  /** The follower's latest report; null before the first. */
  ReplicaStatus standing() {
    return standing;
  }

  /** Why the follower lacks a snapshot; empty if it does not. */
  String trouble() {
    return shipping.trouble().isEmpty() && standing != null
        ? lead.own.troubleWithSnapshotOf(standing)
        : shipping.trouble();
  }

  long retainedLsn() {
    return retention.firstLsn();
  }

  void pump() {
    if (reading) {
      return;
    }
    if (!greeted) {
      greet();
    } else if (sentLsn + 1 < lead.firstLsn()
        && !(live && adopted && lead.tail.holds(sentLsn + 1))) {
      if (shipping.isPaused()) {
        retention.end();
      } else if (lead.own.keepsSnapshots()) {
        retention.keepFrom(shipping.source().map(sent -> sent.lsn() + 1).orElse(lead.firstLsn()));
      }
      shipping.ship();
    } else if (adopted) {
      stream();
    } else {
      fill();
    }
  }

  private void greet() {
    if (flights.isEmpty()) {
      send(new LogRequest.Adopt(lead.term, lead.history), 0, 0);
    }
  }

  /** Sends what is missing of the term's first history, then the request to adopt it. */
  private void fill() {
    long lastLsn = lead.history.lastLsn();
    if (sentLsn >= lastLsn) {
      greet();
    } else if (hasRoom()) {
      read(lastLsn, Level.RECEIVED);
    }
  }

  private void stream() {
    boolean sent = true;
    while (sent && hasRoom()) {
      Level level = lead.wanted.levelAbove(sentLsn);
      if (level == null) {
        retention.end(); // all that is wanted was sent
      }
      sent = level == null ? askAgain() : sendRecords(level);
    }
    if (sent) {
      awaitRoom();
    }
    if (lead.own.owesSnapshot(standing)) {
      shipping.ship();
    } else {
      shipping.forgetTrouble();
    }
  }

  /** Requests without records need no room: the reply that makes room may be a delay away. */
  private void awaitRoom() {
    boolean sent = true;
    while (sent) {
      sent = askAgain();
    }
    if (!waking && !flights.isFull() && lead.wanted.levelAbove(sentLsn) != null) {
      long leftNs = flights.gapLeftNs(cluster.timer().nowNs());
      cluster.timer().schedule(Math.max(leftNs, MIN_WAKE_NS), () -> lead.guarded(this::wake));
      waking = true;
    }
  }

  /** Sends the last records of a burst, for which neither a caller nor a reply comes soon. */
  private void wake() {
    synchronized (link) {
      waking = false;
      link.pump();
    }
  }

  private boolean hasRoom() {
    return flights.hasRoom(cluster.timer().nowNs());
  }

  private boolean sendRecords(Level level) {
    Optional<Records> records = lead.tail.after(sentLsn, cluster.batchBytes());
    live = records.isPresent();
    if (!live) {
      read(Long.MAX_VALUE, level);
      return false;
    }
    retention.end();
    if (records.get().payloads().isEmpty()) {
      return false;
    }
    return level == Level.SYNCED && lead.commits.isEnabled()
        ? sendAsCommits(records.get())
        : send(records.get(), level);
  }

  /**
   * A follower counts each record of a request for SYNCED as a commit. So any further records go
   * ahead in a request of their own, or a lone writer's transaction would wait for the group delay.
   */
  private boolean sendAsCommits(Records records) {
    long lastLsn = Math.min(records.lastLsn(), lead.wanted.lsnAt(Level.SYNCED));
    Records rest = records;
    for (CommitCounter.Part part : lead.commits.parts(sentLsn, lastLsn)) {
      int count = (int) (part.lsn() - sentLsn);
      int ahead = count - part.commits();
      if (ahead > 0 && !send(rest.first(ahead), Level.RECEIVED)
          || !send(rest.first(count).after(ahead), Level.SYNCED)) {
        return false;
      }
      rest = rest.after(count);
    }
    return true;
  }

  /** Requests another level for records that were sent before a caller wanted that level. */
  private boolean askAgain() {
    for (Level level : new Level[] {Level.SYNCED, Level.WRITTEN, Level.RECEIVED}) {
      long lsn = Math.min(lead.wanted.lsnAt(level), sentLsn);
      // The reply to a higher level will do, unless it comes only after a group delay.
      long askedLsn = lead.commits.isEnabled() ? asked.lsnAt(level) : asked.lsnFrom(level);
      boolean mayAsk =
          switch (level) {
            case RECEIVED -> lead.commits.isEnabled();
            case WRITTEN -> true;
            case SYNCED -> lead.wanted.lsnAt(level) <= sentLsn; // or the rest will bring it
          };
      if (mayAsk && lsn > askedLsn && lsn > standing.lsnAt(level)) {
        return send(Records.noneAfter(lsn), level);
      }
    }
    return false;
  }

  private boolean send(Records records, Level level) {
    if (lead.isStopped() || ended) {
      return false;
    }
    sentLsn = Math.max(sentLsn, records.lastLsn());
    asked.raise(level, records.lastLsn());
    send(append(records, level), records.lastLsn(), records.weight());
    return true;
  }

  private LogRequest append(Records records, Level level) {
    return new LogRequest.Append(lead.term, records, level, lead.firstLsn());
  }

  void send(LogRequest request, long lastLsn, long bytes) {
    Flight flight = flights.add(request, lastLsn, bytes, cluster.timer().nowNs());
    link.ask(request, reply -> replied(flight, reply));
  }

  private void read(long toLsn, Level level) {
    long afterLsn = sentLsn;
    int maxBytes = portion.bytes();
    reading = true;
    lead.background(() -> readAndSend(afterLsn, toLsn, maxBytes, level));
  }

  private void readAndSend(long afterLsn, long toLsn, int maxBytes, Level level) {
    Records records = Records.noneAfter(afterLsn);
    String problem = "the leader can't read lsn=" + (afterLsn + 1) + " from its log";
    try {
      records = lead.read(afterLsn, toLsn, maxBytes);
    } catch (IOException | IllegalArgumentException e) { // the latter below the low-water mark
      problem += ": " + e.getMessage();
    }
    synchronized (link) {
      reading = false;
      if (records.payloads().isEmpty() && afterLsn + 1 >= lead.firstLsn()) {
        fail(problem);
      } else if (!records.payloads().isEmpty() && sentLsn == afterLsn) {
        retention.sent(records);
        send(records, level);
      }
      link.pump();
    }
  }

  private void fail(String reason) {
    if (!ended) {
      link.fail(reason);
    }
  }

  private void replied(Flight flight, LogReply reply) {
    boolean awaited = flights.remove(flight);
    long elapsedNs = cluster.timer().nowNs() - flight.sentNs;
    if (reply instanceof Wants wants && flight.request instanceof LogRequest.Install install) {
      shipping.wanted(install.part(), wants, elapsedNs);
      link.advanced(0, wants.offset());
      return;
    }
    if (reply instanceof LogReply.Failed failed
        && flight.request instanceof LogRequest.Install install) {
      shipping.refused(install.part(), failed.reason());
      return;
    }
    ReplicaStatus reported = Stands.in(reply);
    if (flight.request instanceof LogRequest.Install install) {
      shipping.installed(install.part());
      sentLsn = Math.max(sentLsn, Math.min(install.part().lsn(), reported.receivedLsn()));
      live = true;
    } else if (!live && awaited) {
      portion.answeredAfter(elapsedNs);
    }
    if (awaited && flight.request instanceof LogRequest.Adopt) {
      greeted = true;
      resumeAfter(reported.receivedLsn());
    }
    if (awaited && lead.commits.isEnabled() && reported.receivedLsn() >= flight.lastLsn) {
      flights.mergeSyncsOvertakenBy(flight);
    }
    heard(reported, awaited ? flight.lastLsn : 0);
  }

  /** If the follower lacks {@code expectedLsn}, a message was lost. */
  private void heard(ReplicaStatus reported, long expectedLsn) {
    boolean hasAdopted = lead.counts(reported);
    standing = standing == null ? reported : reported.laterOf(standing);
    if (hasAdopted && !adopted || reported.receivedLsn() < expectedLsn) {
      greeted = hasAdopted;
      resumeAfter(reported.receivedLsn());
    } else if (hasAdopted) {
      flights.settle(reported);
      sentLsn = Math.max(sentLsn, reported.receivedLsn()); // a snapshot may have brought more
    }
    adopted |= hasAdopted;
    if (adopted) {
      retention.received(reported.receivedLsn());
    }
    link.advanced(Math.min(sentLsn, reported.receivedLsn()), 0);
  }

  /** Sends everything after {@code lsn} again; earlier replies are no longer awaited. */
  private void resumeAfter(long lsn) {
    flights.clear();
    shipping.again();
    asked = new AwaitedLsns();
    sentLsn = lsn;
    resumptions++;
  }

  /**
   * Called once in each retry interval. Probes a follower that has nothing to do, or owes a reply.
   * The probe follows the earlier requests on the link, so its reply shows what became of them.
   */
  void tick(long heardNs) {
    shipping.tick();
    shipping.source().ifPresent(retention::sending);
    if (retention.isExceeded()) {
      release();
    }
    long nowNs = cluster.timer().nowNs();
    long sinceNs = flights.isEmpty() ? heardNs : flights.oldestSentNs();
    if (nowNs - sinceNs >= cluster.options().retry().toNanos()) {
      long expectedLsn = greeted ? sentLsn : 0;
      long resumed = resumptions;
      link.ask(
          append(Records.noneAfter(0), Level.RECEIVED),
          reply -> probed(Stands.in(reply), nowNs, resumed == resumptions ? expectedLsn : 0));
    }
  }

  /**
   * Asks the follower to sync all its records at once. The requests that wait for them bring the
   * news.
   */
  void hurry() {
    link.ask(append(Records.noneAfter(0), Level.SYNCED), _ -> {});
  }

  private void probed(ReplicaStatus reported, long sentNs, long expectedLsn) {
    for (Flight overtaken : flights.removeSentBefore(sentNs)) {
      asked = new AwaitedLsns();
      if (overtaken.request instanceof LogRequest.Install) {
        shipping.again();
      }
    }
    heard(reported, expectedLsn);
  }

  /** Gives up the snapshot and the records that are kept for the follower. */
  private void release() {
    shipping.end();
    retention.end();
    live = false;
  }

  void end() {
    ended = true;
    release();
  }
}
