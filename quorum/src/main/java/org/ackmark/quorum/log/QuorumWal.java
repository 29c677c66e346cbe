package org.ackmark.quorum.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.quorum.net.Service;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.AcknowledgesByWatermark;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.commit.Closing;
import org.ackmark.wal.commit.Epoch;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.store.Backup;
import org.ackmark.wal.store.LogOpener;

/**
 * A replicated write-ahead log with N replicas and write quorum W. The node that opens this object
 * is the log's leader. LSNs and record contents match the leader's local log. The log's written LSN
 * is the highest LSN that at least W replicas have written, and its durable LSN is the highest LSN
 * that at least W replicas have synced. The leader counts as a replica. So a record is acknowledged
 * when the fastest W replicas have it, and a slow or failed replica adds no latency while W
 * replicas answer.
 *
 * <p><b>Durability.</b> {@link #guarantee} describes what survives a fault that hits all replicas
 * at once. If records are acknowledged at {@link Level#SYNCED}, replication adds three guarantees.
 * The log stays available while up to N − W replicas are down. No restart loses an acknowledged
 * record. An acknowledged record survives the permanent loss of any W − 1 disks. If records are
 * acknowledged at a lower level, a replica can lose its copy by crashing before the sync. For that
 * record, such a crash is equivalent to the loss of a disk.
 *
 * <p><b>There is no election.</b> While the leader is down, nothing is written. An operator must
 * restart the leader or start another node as leader. Two leaders at once are harmless: the newer
 * leader deposes the older leader, which then fails permanently with a {@link DeposedException} as
 * the cause. A deposed leader acknowledges nothing, but may serve stale reads until it detects the
 * new leader.
 *
 * <p>When fewer than W replicas answer, waiting callers get a {@link TooFewReplicasException} after
 * the timeout, and the log stays usable. An append also blocks, up to the timeout, while the buffer
 * of unacknowledged records is full. If the leader's own disk stops answering, calls that need it
 * fail in the same way.
 *
 * <p>If records are acknowledged below {@link Level#SYNCED}, a sync may have a long backlog to
 * write. A call that blocks for one, such as {@link #close} or a store's snapshot, then waits for
 * up to 24 timeouts in all, as long as W replicas answer. So does the start of a leader whose
 * replicas have such a backlog.
 *
 * <p>With {@link Workers#onNetwork}, listeners run on the network thread, which must never wait for
 * replicas. On that thread, {@code append} fails immediately if the buffer is full, {@link #close}
 * does not wait for the followers, and other blocking calls throw an {@link IllegalStateException}.
 * Thread-safe.
 */
public final class QuorumWal implements Wal, AcknowledgesByWatermark, Backup.Identified {
  /** The maximum number of bytes of a request that brings one record, without the record. */
  private static final int MAX_REQUEST_HEAD_BYTES = 1 << 10;

  private final LogCluster cluster;
  private final Replica own;
  private final Leader leader;
  private final AtomicBoolean closed = new AtomicBoolean();
  private final Reads reads;
  private final TruncationLock gate;
  private final Closing closing = Closing.of(this::settleAndRelease);
  private volatile boolean released; // closing has ended, whether it succeeded or not
  private volatile Thread closesWorkers; // has released the replica, and the workers come next

  private QuorumWal(LogCluster cluster, Replica own, Rules rules) {
    this.cluster = cluster;
    this.own = own;
    this.leader = new Leader(cluster, own, rules);
    this.gate = new TruncationLock(cluster.workers());
    this.reads = new Reads(leader, own.log(), gate, closed::get);
    requireReachable(cluster.quorum().level());
    cluster.workers().completions().execute(() -> {}); // fails now if they have ended for good
  }

  /**
   * Starts the log as its leader, on the threads of the network. Blocks only for the leader's own
   * disk, from which a replica that has been a follower reads its whole snapshot.
   *
   * @param own this node's replica, connected to the network. The log closes it, except when the
   *     start fails
   * @return completes with the log once W replicas hold every acknowledged record, synced. Fails
   *     with a {@link TooFewReplicasException} when the start has made no progress for the timeout,
   *     with a {@link ReplicaMismatchException}, with a {@link
   *     org.ackmark.wal.store.CorruptSnapshotException} for this node's snapshot, or with another
   *     IOException
   */
  public static CompletionStage<QuorumWal> start(LogCluster cluster, Replica own) {
    return start(cluster, own, Rules.CORRECT);
  }

  static CompletionStage<QuorumWal> start(LogCluster cluster, Replica own, Rules rules) {
    QuorumWal log = new QuorumWal(cluster, own, rules);
    try {
      if (own.snapshot().isPresent()) { // a node whose store can't open must depose no leader
        own.snapshot().get().examineIfRested();
      }
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    return log.leader.start(Optional.empty()).thenApply(_ -> log);
  }

  /**
   * Like {@link #start}, but blocks until the log has started or that has failed. An interrupt does
   * not end the wait.
   */
  public static QuorumWal open(LogCluster cluster, Replica own) throws IOException {
    return Futures.outcome(start(cluster, own).toCompletableFuture());
  }

  /**
   * Returns an opener for a store, which opens this node's replica and the replicated log. Replicas
   * that need records below the store's low-water mark get the store's snapshot instead. Every
   * replica receives the snapshot before it deletes its own records.
   *
   * @param copies opens this node's own log
   * @param snapshots whether a store keeps snapshots in the same directory
   * @param attach called with the replica before the log starts, to connect it to the network
   */
  public static LogOpener opener(
      LogCluster cluster, LogOpener copies, boolean snapshots, Consumer<Service> attach) {
    return new QuorumOpener(cluster, copies, snapshots, attach, _ -> {});
  }

  /**
   * Like {@link #opener(LogCluster, LogOpener, boolean, Consumer)}, for a program that monitors the
   * {@link #replicas} of its store.
   *
   * @param started called with the log once it has started. Only the store may change or close it
   */
  public static LogOpener opener(
      LogCluster cluster,
      LogOpener copies,
      boolean snapshots,
      Consumer<Service> attach,
      Consumer<QuorumWal> started) {
    return new QuorumOpener(cluster, copies, snapshots, attach, started);
  }

  /**
   * Returns the state of each member as the leader knows it, its own included. Does not block. A
   * replica with a {@linkplain ReplicaState#problem problem} needs attention even while the log
   * works, because the log then survives one failure less.
   */
  public Map<NodeId, ReplicaState> replicas() {
    return leader.states();
  }

  private void requireOpen() throws WalClosedException {
    if (closed.get()) {
      throw new WalClosedException("the replicated log of node=" + cluster.self() + " is closed");
    }
  }

  /** Refuses a record that followers can't receive, because it would block all later ones. */
  private void requireCarried(int recordBytes) {
    int maxBytes = cluster.network().mostPayloadBytes() - MAX_REQUEST_HEAD_BYTES;
    if (recordBytes > maxBytes) {
      throw new IllegalArgumentException(
          "recordBytes="
              + recordBytes
              + ": the record size exceeds the replication network's limit of "
              + maxBytes);
    }
  }

  private void requireReachable(Level level) {
    if (own.log().level() == Level.RECEIVED && level != Level.RECEIVED) {
      throw new IllegalArgumentException(
          "level=" + level + ": an in-memory log supports only durability level RECEIVED");
    }
  }

  private void requireAppended(long lsn) {
    if (lsn < 1 || lsn > appendedLsn()) {
      throw new IllegalArgumentException("lsn=" + lsn + " appendedLsn=" + appendedLsn());
    }
  }

  /**
   * {@inheritDoc}
   *
   * <p>Also blocks while W replicas have not written enough of the earlier records, but no longer
   * than the timeout.
   *
   * @throws TooFewReplicasException when the timeout has passed; then no LSN was assigned
   */
  @Override
  public long append(ByteBuffer record) throws IOException {
    int length = record.remaining();
    WalOptions.requireRecordBytes(length);
    requireCarried(length);
    requireOpen();
    byte[] copy = new byte[length];
    record.duplicate().get(copy);
    return leader.append(ByteBuffer.wrap(copy));
  }

  /**
   * {@inheritDoc}
   *
   * @throws TooFewReplicasException when W replicas have not reached the level within the timeout,
   *     or within the longer time that the class comment gives for the sync of a backlog
   */
  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    Epoch epoch = leader.epoch();
    requireReachable(level);
    requireAppended(lsn);
    requireOpen();
    leader.await(lsn, epoch, level, leader.deadlineNs());
  }

  /** {@inheritDoc} The listener gets a {@link TooFewReplicasException} after the timeout. */
  @Override
  public void await(long lsn, Level level, AckListener listener) throws IOException {
    Epoch epoch = leader.epoch();
    requireReachable(level);
    requireAppended(lsn);
    requireOpen();
    leader.await(lsn, epoch, level, listener);
  }

  @Override
  public boolean isCompletionThread() {
    return leader.isCompletionThread();
  }

  /** {@inheritDoc} Judged by the leader's own log. */
  @Override
  public boolean delaysSyncs() {
    return own.log().delaysSyncs();
  }

  /** The quorum's level. */
  @Override
  public Level level() {
    return cluster.quorum().level();
  }

  /**
   * {@inheritDoc} Applies to a fault that hits every replica at once, and equals the guarantee of a
   * single copy at this level. The class comment describes the other faults that the log survives.
   */
  @Override
  public Guarantee guarantee() {
    return level() == own.log().level() ? own.log().guarantee() : level().guarantee();
  }

  /** The identity that all replicas of this log have stored. */
  @Override
  public UUID logId() {
    return new UUID(0, leader.leadership().logId);
  }

  /** {@inheritDoc} A leader that is cut off from the others does not know that it was deposed. */
  @Override
  public void requireCurrent() throws IOException {
    var _ = leader.requireWorking();
  }

  /** {@inheritDoc} If it is damaged, {@link #replicas} will say so. */
  @Override
  public void suspectSnapshot() {
    own.snapshot().ifPresent(StoredSnapshot::suspect);
  }

  /** {@inheritDoc} That of this node's replica. */
  @Override
  public Optional<Disk> directory() {
    return Optional.of(own.disk());
  }

  /**
   * {@inheritDoc} Derived from the record's term, so all leaders give the same number. Known for
   * the last 240 terms of discarded records.
   */
  @Override
  public long originOf(long lsn) {
    List<TermRun> runs = own.copy().history().upTo(lsn).runs();
    if (runs.isEmpty()) {
      return 0;
    }
    Term term = runs.getLast().term();
    return term.count() ^ Long.reverse(term.leader());
  }

  Term term() {
    return leader.leadership().term;
  }

  @Override
  public long firstLsn() {
    return own.log().firstLsn();
  }

  @Override
  public long appendedLsn() {
    return leader.appendedLsn();
  }

  @Override
  public long writtenLsn() {
    return leader.leadership().lsnAt(Level.WRITTEN);
  }

  @Override
  public long durableLsn() {
    return leader.leadership().lsnAt(Level.SYNCED);
  }

  /** {@inheritDoc} Reads the leader's own log up to the LSN that W replicas have written. */
  @Override
  public long replay(long fromLsn, RecordVisitor visitor) throws IOException {
    return replay(fromLsn, Long.MAX_VALUE, visitor);
  }

  @Override
  public long replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    requireOpen();
    return reads.replay(fromLsn, toLsn, visitor);
  }

  /** {@inheritDoc} A record is at a level when W replicas have it there. */
  @Override
  public long follow(long fromLsn, Level level, RecordVisitor visitor)
      throws IOException, InterruptedException {
    if (level == Level.RECEIVED) {
      throw new IllegalArgumentException(
          "level=" + level + ": the log can be followed only at level WRITTEN or SYNCED");
    }
    requireReachable(level);
    requireOpen();
    return reads.follow(fromLsn, level, visitor);
  }

  /**
   * {@inheritDoc} A follower deletes the records once it has synced them itself and, if a store
   * keeps snapshots, once it holds a snapshot in their place. While a follower is catching up from
   * a snapshot, the mark rises only as far as that follower allows, and the rest of the way later.
   */
  @Override
  public void truncateBefore(long lsn) throws IOException {
    gate.betweenCuts("truncateBefore", () -> raiseMark(lsn));
  }

  private long raiseMark(long lsn) throws IOException {
    requireOpen();
    if (lsn > durableLsn() + 1) {
      throw new IllegalArgumentException("lsn=" + lsn + " durableLsn=" + durableLsn());
    }
    if (lsn > firstLsn()) {
      Leadership present = leader.requireServing();
      leader.ownDisk.runSync(() -> present.truncateBefore(lsn));
    }
    return firstLsn();
  }

  /**
   * {@inheritDoc} The removed LSNs are reused in a new term: the leader starts again on the same
   * node, and W replicas must follow. If they do not within the timeout, the log fails permanently,
   * and only reopening it shows whether the truncation took effect.
   */
  @Override
  public void truncateAfter(long lsn) throws IOException {
    requireOpen();
    gate.cut("truncateAfter", () -> cutAndWait(lsn));
  }

  private long cutAndWait(long lsn) throws IOException {
    requireOpen();
    try {
      return Futures.outcome(cutAfter(lsn));
    } catch (Error e) { // the truncation may go on, and callers would append meanwhile
      leader.failed(e);
      throw e;
    }
  }

  /** Like {@link #truncateAfter}, but does not wait. */
  CompletableFuture<Long> cutAfter(long lsn) throws IOException {
    if (lsn < firstLsn() - 1 || lsn > appendedLsn()) {
      throw new IllegalArgumentException(
          "lsn=" + lsn + " firstLsn=" + firstLsn() + " appendedLsn=" + appendedLsn());
    }
    return leader.cutAfter(lsn);
  }

  /** Not supported: all replicas would have to skip the records at once. */
  @Override
  public void skipTo(long lsn) {
    throw new UnsupportedOperationException("a replicated log can't skip to lsn=" + lsn);
  }

  /** {@inheritDoc} Applies to the leader's own log; each follower releases its own when it must. */
  @Override
  public boolean releaseSpares() throws IOException {
    return own.log().releaseSpares();
  }

  /** {@inheritDoc} Counts only the leader's own log. */
  @Override
  public WalCounters counters() {
    return own.log().counters();
  }

  /**
   * {@inheritDoc} Waits until W replicas have synced every appended record, and closes this node's
   * replica.
   *
   * <p>The network thread of {@link Workers#onNetwork}, or that of a simulation, can't wait for the
   * followers. There the log is closed at once, and the call throws unless they have synced
   * everything already.
   *
   * @throws TooFewReplicasException when W replicas have not synced every record in time; all
   *     resources are still closed. If it is the leader's own disk that does not answer, they are
   *     closed once it does
   * @throws WalFailedException when the leader has failed or was deposed before that; all resources
   *     are still closed
   * @throws IllegalStateException on the network thread, while another call is closing the log
   */
  @Override
  public void close() throws IOException {
    gate.requireOutside("close");
    if (!cluster.workers().mayBlock() && closed.getAndSet(true) && !released) {
      throw new IllegalStateException(
          "call=close would deadlock, because another call is closing the log and needs this"
              + " thread");
    }
    try (Closeable _ = this::closeWorkers) { // not among the steps, for which a listener may wait
      closing.close();
    }
  }

  private void settleAndRelease() throws IOException {
    boolean mayWait = !closed.getAndSet(true); // otherwise the network thread has come first
    boolean working = leader.isWorking();
    long startNs = System.nanoTime();
    try (Closeable _ = () -> release(working, System.nanoTime() - startNs);
        Closeable _ = this::end) {
      settle(mayWait);
    } catch (Error e) {
      closed.set(false); // the local log may still hold the directory
      throw e;
    } finally {
      released = closed.get();
    }
  }

  private void settle(boolean mayWait) throws IOException {
    long lsn = appendedLsn();
    Level level = own.log().level() == Level.RECEIVED ? Level.RECEIVED : Level.SYNCED;
    if (lsn == 0) {
      return;
    }
    if (!leader.isWorking()) {
      requireReached(lsn, level);
    } else if (mayWait) {
      leader.awaitUninterrupted(lsn, level);
    } else if (lsn > leader.lsnAt(level)) {
      throw new TooFewReplicasException(
          "the log was closed before lsn=" + lsn + " reached " + level,
          "the network thread can't wait for replicas; close the log on another thread");
    }
  }

  private void requireReached(long lsn, Level level) throws WalFailedException {
    long reachedLsn = leader.lsnAt(level);
    if (lsn > reachedLsn) {
      throw new WalFailedException(
          "the replicated log is closed, but the records after lsn=%s may be lost: %s"
              .formatted(reachedLsn, leader.ended().getMessage()),
          leader.ended());
    }
  }

  private void release(boolean working, long waitedNs) throws IOException {
    try {
      if (cluster.workers().mayBlock()) { // closing would wait for a frozen disk without a limit
        leader.ownDisk.runSync(own::sync, waitedNs);
      }
    } catch (TooFewReplicasException e) {
      leader.ownDisk.eventually(this::releaseQuietly);
      throw e;
    } catch (IOException | IllegalArgumentException e) { // the latter if a later leader has cut it
      releaseNow();
      if (working && e instanceof IOException failure && !(e instanceof WalClosedException)) {
        throw failure;
      }
      return;
    }
    releaseNow();
  }

  private void releaseNow() throws IOException {
    try (own) {
      leader.ownDisk.close();
    } finally {
      closesWorkers = Thread.currentThread();
    }
  }

  /**
   * Any other call leaves them alone: a listener may be waiting for it, the network may be closed,
   * or another log may use them.
   */
  private void closeWorkers() {
    if (closesWorkers == Thread.currentThread()) {
      try {
        cluster.workers().close();
      } finally {
        closesWorkers = null;
      }
    }
  }

  private void releaseQuietly() {
    try (Closeable _ = this::closeWorkers) {
      releaseNow();
    } catch (IOException | IllegalStateException e) {
      // the caller of close has had an error already
    }
  }

  private void end() {
    leader.leadership().shareProgress();
    leader.close(
        new WalClosedException("the replicated log of node=" + cluster.self() + " is closed"));
  }
}
