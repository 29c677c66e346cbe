package org.ackmark.quorum.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Timer;
import org.ackmark.wal.BatchListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.io.Uninterrupted;

/**
 * The state of a replicated log's leader during one term. This object is created once the leader's
 * own replica is up to date and has durably recorded (adopted) the new term. The object passes
 * records to the local log and to the followers in parallel, and tracks each replica's progress.
 * Thread-safe. Only {@link #append} can block, and it does so only if the local log blocks.
 */
final class Leadership {
  /**
   * Receives the events of a leadership; called without locks that the receiver could need.
   *
   * @param serving W replicas have adopted the term
   * @param moved a watermark has moved
   * @param over the leader's own log has failed, another leader has started, or an error has left
   *     this term's state half changed
   */
  record Events(Runnable serving, Runnable moved, Consumer<Throwable> over) {}

  final LogCluster cluster;
  final Replica own;
  final Term term;
  final History history;
  private final Rules rules;
  private final Events events;
  final Tail tail;
  private final TermWatermarks marks;
  final AwaitedLsns wanted = new AwaitedLsns();
  private final List<FollowerLink> links;
  private final Object appending = new Object();
  private final AtomicBoolean sending = new AtomicBoolean(); // the network thread is about to
  private volatile long firstLsn; // of its own log, while it held the highest promise
  private volatile boolean serving;
  private volatile boolean stopped;
  private volatile Timer.Pending nextTick = () -> {};

  Leadership(
      LogCluster cluster, Replica own, Term term, History history, Rules rules, Events events) {
    this.cluster = cluster;
    this.own = own;
    this.term = term;
    this.history = history;
    this.rules = rules;
    this.events = events;
    this.tail = new Tail(history.lastLsn(), cluster.options().tailBytes());
    this.marks = new TermWatermarks(term, own, tail, cluster.quorum(), rules);
    this.links = cluster.others().stream().map(node -> new FollowerLink(this, node)).toList();
  }

  void begin() {
    update();
    tick();
  }

  private void tick() {
    if (stopped) {
      return;
    }
    try {
      wantAcknowledged();
      links.forEach(FollowerLink::tick);
      update();
      nextTick = cluster.runLater(this::tick);
    } catch (RuntimeException | Error e) { // without ticks a silent follower is never asked again
      over(e);
    }
  }

  /**
   * With W = 1 the leader's copy can meet the quorum before the caller waits. The wait then returns
   * at once and requests nothing, but the followers must still get the record.
   */
  private void wantAcknowledged() {
    if (cluster.quorum().w() == 1) {
      Level level = cluster.quorum().level();
      wanted.raise(level, marks.lsnAt(level));
    }
  }

  void stop() {
    stopped = true;
    nextTick.cancel();
  }

  boolean isStopped() {
    return stopped;
  }

  void background(Runnable task) {
    cluster.workers().background().execute(task);
  }

  /** The LSN up to which W replicas have reached the level. */
  long lsnAt(Level level) {
    return marks.lsnAt(level);
  }

  /** Number of bytes of the records that fewer than W replicas have at that level. */
  long bytesBeyond(Level level) {
    return tail.bytesAfter(marks.lsnAt(level));
  }

  long unwantedBytes() {
    return tail.bytesAfter(wanted.lsnFrom(Level.RECEIVED));
  }

  /** {@code record} must not change. Throws {@link DeposedException} if another leader started. */
  long append(ByteBuffer record) throws IOException {
    synchronized (appending) {
      long lsn = own.append(term, record);
      if (lsn != tail.lastLsn() + 1) { // followers would get this record under another LSN
        throw new WalFailedException(
            "lsn=" + lsn + " can't be replicated because an earlier append did not complete", null);
      }
      tail.add(record, writtenByOwn(), marks.copiedLsn());
      return lsn;
    }
  }

  /** A log in memory never writes and can't be read, so no record has to be kept for it. */
  private long writtenByOwn() {
    return own.log().level() == Level.RECEIVED ? Long.MAX_VALUE : own.log().writtenLsn();
  }

  /** Brings the record to {@code level} in the local log and at the followers. */
  void want(Level level, long lsn) throws IOException {
    if (lsn > tail.lastLsn()) {
      throw cutOff(lsn);
    }
    wanted.raise(level, lsn);
    sendWanted(); // first, because the followers' way is the longer one
    BatchListener reached = (_, failure) -> ownReached(failure);
    try {
      own.log().await(lsn, level, reached);
    } catch (IllegalArgumentException e) {
      throw cutOff(lsn);
    }
  }

  /**
   * Leaves the sending to the network thread, if it is known. That thread must be woken for any
   * message, and then sends the records of all callers that have come meanwhile in one.
   */
  private void sendWanted() {
    if (!(cluster.workers() instanceof NetworkWorkers workers && workers.mayBlock())) {
      links.forEach(FollowerLink::pump);
    } else if (!sending.get() && sending.compareAndSet(false, true)) {
      workers.executeUnlessClosed(this::sendOnNetwork);
    }
  }

  private void sendOnNetwork() {
    sending.set(false);
    try {
      links.forEach(FollowerLink::pump);
    } catch (RuntimeException | Error e) { // a link may wait for what it never sent
      over(e);
    }
  }

  /**
   * Failures other than {@link WalFailedException} come from truncation or closing by this leader.
   */
  private void ownReached(IOException failure) {
    if (failure instanceof WalFailedException) {
      over(failure);
      return;
    }
    try {
      update();
    } catch (Error e) {
      over(e);
    }
  }

  /** The followers get the mark with the next records. */
  void truncateBefore(long lsn) throws IOException {
    requirePromise();
    if (lsn - 1 > own.log().durableLsn()) {
      awaitOwn(lsn - 1, Level.SYNCED);
    }
    try {
      own.log().truncateBefore(lsn);
    } catch (IllegalArgumentException e) {
      throw cutOff(lsn);
    }
  }

  /** The local log may be among the last replicas to reach {@code lsn}. */
  void awaitOwn(long lsn, Level level) throws IOException {
    try {
      Uninterrupted.run(() -> own.log().await(lsn, level));
    } catch (IllegalArgumentException e) {
      throw cutOff(lsn);
    }
  }

  /** Returns the error for a record truncated by a later leader, or at the start of this term. */
  private IOException cutOff(long lsn) {
    return own.promised().equals(term)
        ? new IOException("lsn=" + lsn + " was removed by a log truncation")
        : new DeposedException(term, own.promised());
  }

  /** Data read from the local copy before this check is this leader's and no other's. */
  private void requirePromise() throws DeposedException {
    if (!own.promised().equals(term)) {
      throw new DeposedException(term, own.promised());
    }
  }

  /** Followers may delete records below this mark, and can't get them from this log. */
  long firstLsn() {
    long lsn = own.log().firstLsn();
    if (own.promised().equals(term)) {
      firstLsn = lsn;
    }
    return firstLsn;
  }

  /** Throws {@link DeposedException} when another leader may have truncated the local log. */
  Records read(long afterLsn, long toLsn) throws IOException {
    Records records = own.copy().read(afterLsn, toLsn, cluster.batchBytes());
    requirePromise();
    return records;
  }

  /** Throws {@link DeposedException} when the snapshot may be another leader's. */
  LogRequest.Part snapshotPart(long lsn, long offset) throws IOException {
    LogRequest.Part part = own.snapshotPart(lsn, offset, cluster.batchBytes());
    requirePromise();
    return part;
  }

  boolean counts(ReplicaStatus standing) {
    return rules.counts(standing, term);
  }

  void heard(NodeId follower, ReplicaStatus standing, LogReply reply) {
    if (reply instanceof LogReply.Refused refused) {
      over(new DeposedException(term, refused.promised()));
    } else if (standing != null) {
      marks.heard(follower, standing);
      update();
    }
  }

  private void update() {
    if (stopped) {
      return;
    }
    if (!own.promised().equals(term)) {
      over(new DeposedException(term, own.promised()));
      return;
    }
    // Counted first: the watermarks must include what the adopters have before the log serves.
    boolean adopted = !serving && marks.adopters() >= rules.adoptersNeeded(cluster.quorum());
    boolean moved = marks.update();
    if (adopted) {
      serving = true;
      events.serving().run();
    }
    if (moved) {
      events.moved().run();
    }
  }

  /** Not reported for a new start on this node, which first stops this term. */
  void over(Throwable how) {
    if (!stopped) {
      events.over().accept(how);
    }
  }

  String troubles() {
    return links.stream()
        .map(FollowerLink::trouble)
        .filter(trouble -> !trouble.isEmpty())
        .collect(Collectors.joining("; "));
  }
}
