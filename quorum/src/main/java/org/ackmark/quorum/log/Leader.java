package org.ackmark.quorum.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.ackmark.quorum.net.NodeId;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.commit.Epoch;
import org.ackmark.wal.commit.Turnstile;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * The leader of a replicated log. One instance can serve several successive terms, until it fails
 * or is closed. It accepts records, limits the amount of unacknowledged data, and notifies waiting
 * threads and listeners. Thread-safe.
 */
final class Leader implements Acknowledgements.Source {
  /**
   * The records that listeners append are sent together after the last listener, or when they are
   * this large: then the replicas work on one part while the listeners append the next.
   */
  private static final long EARLY_SEND_BYTES = 128 << 10;

  private final LogCluster cluster;
  private final Replica own;
  private final Rules rules;
  private final Acknowledgements acknowledgements;
  private final AppendGate gate;
  private final ReturningCallers returning;
  private final Turnstile wanting = new Turnstile();
  final OwnDisk ownDisk;
  private final Object restarting = new Object(); // a term is stopped under this
  private volatile LeaderStart starting; // the latest; null before the first one
  private volatile Leadership leadership; // null before the first one serves
  private volatile CompletableFuture<?> renewal = CompletableFuture.completedFuture(null);
  private volatile IOException ended; // set once, guarded by this

  Leader(LogCluster cluster, Replica own, Rules rules) {
    this.cluster = cluster;
    this.own = own;
    this.rules = rules;
    this.ownDisk = new OwnDisk(cluster, own.log());
    this.gate = new AppendGate(this, cluster, ownDisk, own);
    this.returning = new ReturningCallers(this, cluster.quorum().level(), cluster.timer());
    this.acknowledgements =
        new Acknowledgements(this, cluster.workers(), cluster.timer(), cluster.timeoutNs());
  }

  /** {@inheritDoc} Once the log has failed, only durable records count. */
  @Override
  public long lsnAt(Level level) {
    Leadership present = leadership;
    if (present == null) {
      return 0;
    }
    return present.lsnAt(ended instanceof WalFailedException ? Level.SYNCED : level);
  }

  @Override
  public IOException ended() {
    return ended;
  }

  @Override
  public long appendedLsn() {
    return leadership.tail.lastLsn();
  }

  @Override
  public IOException tooLate(long lsn, Level level) {
    boolean delayed = level == Level.SYNCED && own.log().delaysSyncs();
    String after = delayed ? ", which includes the group commit delay," : "";
    return tooFew("lsn=" + lsn + " did not reach " + level + after);
  }

  @Override
  public void pursue(long lsn, Level level) {
    try {
      want(level, lsn);
    } catch (IOException e) {
      acknowledgements
          .moved(); // ended, or the record was truncated: waiting threads get the reason
    }
  }

  @Override
  public void failed(Throwable cause) {
    var _ = fail(cause);
  }

  TooFewReplicasException notAppended() {
    return tooFew("the record was not appended");
  }

  /** The {@link System#nanoTime} at which a call that begins now times out. */
  long deadlineNs() {
    return System.nanoTime() + cluster.timeoutNs();
  }

  private TooFewReplicasException tooFew(String what) {
    return new TooFewReplicasException(cluster, what, leadership.troubles());
  }

  CompletableFuture<Leadership> start(Optional<Cut> cut) {
    Leadership.Events events =
        new Leadership.Events(() -> {}, acknowledgements::moved, () -> {}, this::renew, this::fail);
    LeaderStart start = new LeaderStart(cluster, own, rules, cut, events);
    starting = start;
    IOException how = ended;
    if (how != null) { // the thread that ended the log did not see this start
      start.abandon(how);
    }
    return start
        .begin()
        .thenApply(begun -> {
          leadership = begun;
          if (ended != null) { // meanwhile
            begun.stop();
          }
          return begun;
        });
  }

  /**
   * Continues in a higher term with every record, so that a follower counts again. Waiting callers
   * go on waiting, and the new term acknowledges their records.
   */
  private void renew(Leadership outranked) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    synchronized (restarting) {
      if (outranked != leadership || outranked.isStopped()) {
        return;
      }
      renewal = done;
      outranked.stop();
    }
    var _ =
        start(Optional.of(Cut.ofNothing(outranked.term)))
            .whenComplete((_, failure) -> {
              if (failure != null) {
                failed(cause(failure));
              }
              done.complete(null);
              acknowledgements.moved();
            });
  }

  /** Waits, if this thread may, for a renewal in progress; returns false if it has not ended. */
  boolean awaitTerm(long deadlineNs) {
    CompletableFuture<?> present = renewal;
    return present.isDone()
        || (cluster.workers().mayBlock() && Futures.awaitUntil(present, deadlineNs));
  }

  /** Returns the current term, after a renewal in progress. */
  Leadership requireServing() throws IOException {
    if (!awaitTerm(deadlineNs())) {
      throw tooFew("the leader's next term did not begin");
    }
    return requireWorking();
  }

  /**
   * Truncates the log and continues in a new term; if that is not possible, the log fails
   * permanently.
   */
  CompletableFuture<Long> cutAfter(long lsn) throws IOException {
    Leadership present = requireServing();
    try {
      if (!stopUnlessRenewed(present)) {
        return cutAfter(lsn);
      }
      if (cluster.workers().mayBlock()) {
        awaitOwnDisk();
      }
      return restart(new Cut(present.term, lsn, lsn < present.lsnAt(Level.SYNCED)), lsn);
    } catch (RuntimeException | Error e) { // no term serves now
      throw fail(e);
    }
  }

  /** A start would wait for a frozen disk without a limit. */
  private void awaitOwnDisk() throws IOException {
    try {
      ownDisk.runSync(own::sync);
    } catch (IOException e) {
      throw fail(e);
    }
  }

  private boolean stopUnlessRenewed(Leadership present) {
    synchronized (restarting) {
      if (present != leadership || !renewal.isDone()) {
        return false;
      }
      present.stop();
      return true;
    }
  }

  private CompletableFuture<Long> restart(Cut cut, long lsn) {
    return start(Optional.of(cut))
        .handle((_, failure) -> {
          if (failure != null) {
            throw new CompletionException(fail(cause(failure)));
          }
          try {
            acknowledgements.cutAfter(lsn);
          } catch (Error e) {
            throw new CompletionException(fail(e));
          }
          return lsn;
        });
  }

  private static IOException cause(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof IOException e ? e : new IOException(cause);
  }

  private IOException fail(Throwable cause) {
    Object what = cause instanceof IOException ? cause.getMessage() : cause;
    return end(new WalFailedException("the replicated log has failed: " + what, cause));
  }

  /** Ends the log: nothing more is acknowledged. Returns how it ended, now or earlier. */
  private IOException end(IOException how) {
    synchronized (this) {
      ended = ended == null ? how : ended;
    }
    Leadership present = leadership;
    if (present != null) {
      present.stop();
    }
    LeaderStart start = starting;
    if (start != null) {
      start.abandon(ended); // no effect if the start has already succeeded
    }
    acknowledgements.moved();
    return ended;
  }

  void close(IOException how) {
    end(how);
    acknowledgements.close();
  }

  boolean isWorking() {
    return ended == null;
  }

  Leadership requireWorking() throws IOException {
    IOException how = ended;
    if (how instanceof WalClosedException) {
      throw new WalClosedException(how.getMessage());
    }
    if (how != null) {
      throw new WalFailedException(how.getMessage(), how);
    }
    return leadership;
  }

  /** A leader that has ended asks nobody, so it can't tell how the others are. */
  Map<NodeId, ReplicaState> states() {
    Map<NodeId, ReplicaState> states = new LinkedHashMap<>(leadership.states());
    IOException how = ended;
    if (how != null) {
      states.replaceAll((node, state) ->
          state.with(
              node.equals(cluster.self()) ? how.getMessage() : "not known: this leader has ended"));
    }
    return Collections.unmodifiableMap(states);
  }

  /** The current term; null before the first one serves. */
  Leadership leadership() {
    return leadership;
  }

  /** Appends a record that no thread changes any more; blocks while there is no space. */
  long append(ByteBuffer record) throws IOException {
    requireWorking().requireQuorumLeft();
    return gate.append(record);
  }

  /**
   * Returns the LSN, or 0 if the own log has no room or the term is being renewed. Never blocks.
   */
  long tryAppend(ByteBuffer record) throws IOException {
    Leadership present = requireWorking();
    try {
      return renewal.isDone() ? present.append(record) : 0;
    } catch (DeposedException e) {
      if (isRenewed(present)) {
        return 0;
      }
      throw fail(e);
    } catch (WalFailedException | Error e) {
      throw fail(e);
    }
  }

  private boolean isRenewed(Leadership earlier) {
    return !renewal.isDone() || earlier != leadership;
  }

  void want(Level level, long lsn) throws IOException {
    Leadership present = requireWorking();
    try (Turnstile _ = wanting.enter()) {
      present.want(level, lsn);
    } catch (WalFailedException
        | Error e) { // after an error a link may wait for what it never sent
      throw fail(e);
    } catch (DeposedException e) {
      if (present.isStopped()) { // by a truncation in progress, or by the end of the log
        requireWorking();
        throw new IOException("lsn=" + lsn + " was removed by a log truncation", e);
      }
      throw fail(e);
    }
  }

  /** The current epoch; must be read before an LSN is compared with the appended one. */
  Epoch epoch() {
    return acknowledgements.epoch();
  }

  /** Makes the record that had this LSN in {@code epoch} reach the level; blocks until then. */
  void await(long lsn, Epoch epoch, Level level, long deadlineNs)
      throws IOException, InterruptedException {
    if (lsn > lsnAt(level)) {
      leadership.noteCommit(lsn, level);
      boolean mayJoin = level == cluster.quorum().level() && Thread.currentThread().isVirtual();
      try {
        if (!mayJoin || !returning.enter(lsn)) {
          want(level, lsn);
        }
        awaitReached(lsn, epoch, level, deadlineNs);
      } finally {
        if (mayJoin) {
          returning.leave();
        }
      }
    } else {
      askTheRest(lsn, level);
    }
    epoch.requireKept(lsn);
  }

  /** Calls the listener when the record that had this LSN in {@code epoch} reaches the level. */
  void await(long lsn, Epoch epoch, Level level, AckListener listener) throws IOException {
    if (lsn > lsnAt(level)) {
      leadership.noteCommit(lsn, level);
      if (!acknowledgements.noteIfListener(lsn, level)
          || leadership.unwantedBytes() >= EARLY_SEND_BYTES) {
        want(level, lsn);
      }
    } else {
      askTheRest(lsn, level);
    }
    acknowledgements.add(lsn, epoch, level, listener);
  }

  /**
   * W replicas may have synced a record along with earlier ones. Nothing else would make the others
   * sync it.
   */
  private void askTheRest(long lsn, Level level) {
    if (level.compareTo(cluster.quorum().level()) > 0 && lsn > leadership.wanted.lsnAt(level)) {
      pursue(lsn, level);
    }
  }

  private void awaitReached(long lsn, Epoch epoch, Level level, long deadlineNs)
      throws IOException, InterruptedException {
    int timeouts = level == Level.SYNCED ? cluster.timeoutsPerSync() : 1;
    for (int i = 0;
        !acknowledgements.await(lsn, epoch, level, deadlineNs + i * cluster.timeoutNs()); ) {
      requireWorking();
      epoch.requireKept(lsn);
      if (lsn > appendedLsn()) {
        throw new IOException("lsn=" + lsn + " was removed by a log truncation");
      }
      if (timeouts == 1 || !leadership.marks.hasQuorum()) {
        throw tooLate(lsn, level);
      }
      if (++i == timeouts) {
        throw new TooFewReplicasException(
            "lsn=%s was not synced within %s timeouts of %s"
                .formatted(lsn, timeouts, cluster.options().timeout()),
            leadership.troubles());
      }
    }
  }

  /**
   * Sleeps until W replicas have reached {@code lsn}, the log is truncated below it, or it ends.
   */
  void awaitPassively(long lsn, Epoch epoch, Level level) throws InterruptedException {
    acknowledgements.awaitPassively(lsn, epoch, level);
  }

  boolean isCompletionThread() {
    return !cluster.workers().mayBlock() || acknowledgements.isListener();
  }

  /** An interrupt does not end the wait; the thread stays interrupted. */
  void awaitUninterrupted(long lsn, Level level) throws IOException {
    long deadlineNs = deadlineNs();
    Uninterrupted.run(() -> await(lsn, epoch(), level, deadlineNs));
  }

  /**
   * Waits for a record that is wanted at the level; returns also at the deadline or the log's end.
   */
  void awaitQuietly(long lsn, Level level, long deadlineNs) {
    Uninterrupted.run(() -> acknowledgements.await(lsn, epoch(), level, deadlineNs));
  }

  /** Runs a wait for a record in the own log, whose failure is that of the replicated log. */
  void awaitOwn(OwnDisk.Work wait, long lsn) throws IOException {
    try {
      wait.run();
    } catch (WalFailedException e) {
      throw fail(e);
    } catch (IllegalArgumentException e) {
      throw leadership.cutOff(lsn);
    }
  }

  /** Blocks until the local log can be read up to {@code lsn}, or the log has ended. */
  void awaitOwnWritten(long lsn) throws IOException {
    if (lsn > own.log().writtenLsn() && isWorking()) {
      awaitOwn(() -> ownDisk.awaitWritten(lsn), lsn);
    }
  }
}
