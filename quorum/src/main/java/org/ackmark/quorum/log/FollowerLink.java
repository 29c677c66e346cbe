package org.ackmark.quorum.log;

import java.io.IOException;
import java.util.Optional;
import org.ackmark.quorum.log.InFlightRequests.Flight;
import org.ackmark.quorum.log.LogReply.Failed;
import org.ackmark.quorum.log.LogReply.Refused;
import org.ackmark.quorum.log.LogReply.Stands;
import org.ackmark.quorum.log.LogReply.Wants;
import org.ackmark.quorum.net.Message;
import org.ackmark.quorum.net.MessageTooLargeException;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.Level;

/**
 * Replicates the leader's log to one follower. Once the follower has joined the leader's term, the
 * leader sends records without waiting for each reply, up to a limit on the bytes in flight.
 * Records for an up-to-date follower come from an in-memory cache, and records for a lagging
 * follower are read from the leader's log. If that log no longer has the required records, a
 * snapshot is sent. An unresponsive follower is polled periodically, and replication resumes from
 * the position that it reports.
 *
 * <p>Thread-safe; never blocks on disk I/O.
 */
final class FollowerLink {
  /** Under load callers and replies come sooner, so the timer's thread should wake seldom. */
  private static final long MIN_WAKE_NS = 1_000_000;

  private final LogCluster cluster;
  private final Leadership lead;
  private final NodeId node;
  private final SnapshotSender shipping;

  private final InFlightRequests flights; // guarded by this, as is all below
  private ReplicaStatus standing; // null before the first reply
  private boolean greeted; // has reported its state in this term
  private boolean adopted;
  private boolean reading; // from the leader's log
  private boolean waking; // a call of wake is scheduled
  private boolean silent; // gets only requests for its state
  private long heardNs;
  private String trouble = "no answer yet";
  private long sentLsn;
  private AwaitedLsns asked = new AwaitedLsns(); // levels requested for records that were sent

  FollowerLink(Leadership lead, NodeId node) {
    this.cluster = lead.cluster;
    this.lead = lead;
    this.node = node;
    this.shipping = new SnapshotSender(lead, this);
    this.flights = new InFlightRequests(cluster.options().windowBytes());
    this.heardNs = cluster.timer().nowNs();
  }

  synchronized void pump() {
    if (lead.isStopped() || silent || reading) {
      return;
    }
    if (!greeted) {
      greet();
    } else if (sentLsn + 1 < lead.firstLsn()) {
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
      sent = level == null ? askAgain() : sendRecords(level);
    }
    if (sent && !waking && !flights.isFull() && lead.wanted.levelAbove(sentLsn) != null) {
      long leftNs = flights.gapLeftNs(cluster.timer().nowNs());
      cluster.timer().schedule(Math.max(leftNs, MIN_WAKE_NS), () -> guarded(this::wake));
      waking = true;
    }
    if (lead.own.owesSnapshot(standing)) {
      shipping.ship();
    }
  }

  /** Sends the last records of a burst, for which neither a caller nor a reply comes soon. */
  private synchronized void wake() {
    waking = false;
    pump();
  }

  private boolean hasRoom() {
    return flights.hasRoom(cluster.timer().nowNs());
  }

  private boolean sendRecords(Level level) {
    Optional<Records> records = lead.tail.after(sentLsn, cluster.batchBytes());
    if (records.isEmpty()) {
      read(Long.MAX_VALUE, level);
      return false;
    }
    return !records.get().payloads().isEmpty() && send(records.get(), level);
  }

  /** Requests a higher level for records that were sent before a caller wanted that level. */
  private boolean askAgain() {
    for (Level level : new Level[] {Level.SYNCED, Level.WRITTEN}) {
      long lsn = Math.min(lead.wanted.lsnAt(level), sentLsn);
      if (lsn > asked.lsnFrom(level) && lsn > standing.lsnAt(level)) {
        return send(Records.noneAfter(lsn), level);
      }
    }
    return false;
  }

  private boolean send(Records records, Level level) {
    if (lead.isStopped()) {
      return false;
    }
    sentLsn = Math.max(sentLsn, records.lastLsn());
    asked.raise(level, records.lastLsn());
    send(append(records, level), records.lastLsn(), records.bytes());
    return true;
  }

  private LogRequest append(Records records, Level level) {
    return new LogRequest.Append(lead.term, records, level, lead.firstLsn());
  }

  void send(LogRequest request, long lastLsn, long bytes) {
    Flight flight = flights.add(request, lastLsn, bytes, cluster.timer().nowNs());
    try {
      cluster.send(node, request, (_, reply) -> guarded(() -> replied(flight, reply)));
    } catch (MessageTooLargeException e) {
      fail(e.getMessage()); // reported to callers that wait for the record
    }
  }

  private void read(long toLsn, Level level) {
    long afterLsn = sentLsn;
    reading = true;
    lead.background(() -> guarded(() -> readAndSend(afterLsn, toLsn, level)));
  }

  /**
   * Runs a step for another thread's executor, which would drop an error and leave it half done.
   */
  private void guarded(Runnable step) {
    try {
      step.run();
    } catch (Error e) {
      lead.over(e);
    }
  }

  private void readAndSend(long afterLsn, long toLsn, Level level) {
    Records records = Records.noneAfter(afterLsn);
    String problem = "the leader can't read lsn=" + (afterLsn + 1) + " from its log";
    try {
      records = lead.read(afterLsn, toLsn);
    } catch (IOException | IllegalArgumentException e) { // the latter below the low-water mark
      problem += ": " + e.getMessage();
    }
    synchronized (this) {
      reading = false;
      if (records.payloads().isEmpty()) {
        silent = true; // until the next request for its state
        trouble = problem;
      } else if (sentLsn == afterLsn) {
        send(records, level);
      }
    }
    pump();
  }

  private void replied(Flight flight, Message message) {
    LogReply reply = LogReply.of(message);
    synchronized (this) {
      if (lead.isStopped()) {
        return;
      }
      heardNs = cluster.timer().nowNs();
      boolean awaited = flights.remove(flight);
      switch (reply) {
        case Stands stands -> heard(stands.standing(), flight, awaited);
        case Wants wants -> shipping.wanted(wants);
        case Failed failed -> fail(failed.reason());
        case Refused refused ->
            fail("the replica follows a newer leader with term=" + refused.promised());
        default -> throw new IllegalArgumentException("reply=" + reply + " to " + flight.request);
      }
    }
    lead.heard(node, standing(), reply);
    pump();
  }

  private void fail(String reason) {
    silent = true;
    trouble = reason;
    shipping.again();
  }

  private void heard(ReplicaStatus reported, Flight flight, boolean awaited) {
    boolean hasAdopted = lead.counts(reported);
    boolean first = hasAdopted && !adopted;
    silent = false;
    trouble = "";
    standing = standing == null ? reported : reported.laterOf(standing);
    shipping.heard(flight.request);
    adopted |= hasAdopted;
    if (first || awaited && flight.request instanceof LogRequest.Adopt) {
      greeted = true;
      resumeAfter(reported.receivedLsn());
    } else if (awaited && reported.receivedLsn() < flight.lastLsn) { // a message was lost
      greeted = hasAdopted;
      resumeAfter(reported.receivedLsn());
    } else if (hasAdopted) {
      flights.settle(reported);
    }
    // A snapshot may have brought more than was sent.
    sentLsn = greeted ? Math.max(sentLsn, reported.receivedLsn()) : sentLsn;
  }

  /** Sends everything after {@code lsn} again; earlier replies are no longer awaited. */
  private void resumeAfter(long lsn) {
    forgetFlights();
    sentLsn = lsn;
  }

  private void forgetFlights() {
    flights.clear();
    asked = new AwaitedLsns();
  }

  /** The follower's latest known state; null before the first reply. */
  synchronized ReplicaStatus standing() {
    return standing;
  }

  /** Called at intervals: asks a follower that is silent or has nothing to do for its state. */
  void tick() {
    synchronized (this) {
      if (lead.isStopped()) {
        return;
      }
      long sinceNs = flights.isEmpty() ? heardNs : flights.oldestSentNs();
      if (silent || cluster.timer().nowNs() - sinceNs >= cluster.options().retry().toNanos()) {
        ask();
      }
    }
    pump();
  }

  private void ask() {
    if (!flights.isEmpty()) {
      silent = true;
      trouble = "no answer for " + (cluster.timer().nowNs() - heardNs) / 1_000_000 + " ms";
      forgetFlights();
      shipping.again();
    }
    if (greeted) {
      send(append(Records.noneAfter(0), Level.RECEIVED), sentLsn, 0);
    } else {
      send(new LogRequest.Adopt(lead.term, lead.history), 0, 0);
    }
  }

  synchronized String trouble() {
    return trouble.isEmpty() ? "" : node + ": " + trouble;
  }
}
