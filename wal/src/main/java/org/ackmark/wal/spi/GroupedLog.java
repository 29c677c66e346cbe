package org.ackmark.wal.spi;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.commit.ReturningWriters;
import org.ackmark.wal.commit.Turnstile;
import org.ackmark.wal.thread.Joining;

/**
 * Adds group commit to a third-party log that offers only write and sync. One thread at a time acts
 * as the group leader, as recorded in the field {@code turn}. The leader writes all pending records
 * and acknowledges them.
 *
 * <p>A blocking writer that finds the log idle becomes the leader, so a single writer never waits
 * for another thread. With several writers, the log waits for each of them to submit a record, and
 * the last writer to do so becomes the leader. A background committer thread becomes the leader if
 * the writers use callbacks instead of blocking, or if they do not submit their next records in
 * time.
 *
 * <p>The committer uses the same waiting strategy as Ackmark's {@code group} log variant. It spins
 * before it sleeps. After acknowledging a group, it waits for that group's writers to submit their
 * next records, for at most the time that the last write took, or 1 ms. Without this wait, the
 * writers would split into two alternating groups. It waits only for {@linkplain ReturningWriters
 * writers that do come back}.
 *
 * <p>Listeners run on the leader's thread. They may append and add listeners, but a call that would
 * wait for a later group, and {@link #close}, throw {@link IllegalStateException} there. A record
 * that was appended before such a call is still written.
 */
public final class GroupedLog implements AckTrackingLog {
  /** The description of this adapter's work, for {@code LogProvider.adapterWork}. */
  public static final String WORK = "groups commits";

  /** Non-blocking writers are throttled when a group reaches this size. */
  private static final int MAX_GROUP_BYTES = 4 << 20;

  private static final long MAX_WAIT_NS = 1_000_000;
  private static final long SPIN_NS = Runtime.getRuntime().availableProcessors() > 1 ? 100_000 : 0;

  /** A virtual thread that took the turn on the only carrier would never be joined by another. */
  private static final boolean ONE_CARRIER =
      Integer.getInteger(
              "jdk.virtualThreadScheduler.parallelism", Runtime.getRuntime().availableProcessors())
          == 1;

  /** A log that can write several records with one sync. One thread at a time calls it. */
  public interface Store extends AutoCloseable {
    /** Returns the number of records that the log contained when it was opened. */
    long records();

    /**
     * Appends records in this order. On return, the log's durability guarantee covers them all.
     *
     * <p>It may run on a writer's thread, whose interrupt flag is cleared for the call. An
     * interrupt that arrives during the call still closes a {@code FileChannel}, which fails the
     * log. If writers are interrupted, use a {@code RandomAccessFile}.
     */
    void write(RecordGroup group) throws Exception;

    /** Visits every record, as {@link ForeignLog#replay} does; throws if it is closed and can't. */
    void replay(RecordVisitor visitor) throws Exception;

    /**
     * Like {@link ForeignLog#removeBefore}. The first record that is written has the number {@code
     * records() + 1}.
     */
    default void removeBefore(long number) throws IOException {
      throw new UnsupportedOperationException("removesRecords() needs removeBefore(number)");
    }

    /** Returns the number of sync calls, or -1 if unknown. Thread-safe. */
    default long syncs() {
      return -1;
    }

    /**
     * Ends all writing. It is called again only if it has thrown, and must then throw again unless
     * it can still make up for what has failed. Unlike {@link #write}, it runs without this
     * object's monitor, so it may wait for a thread that needs the monitor.
     */
    @Override
    void close() throws IOException;
  }

  private enum Turn {
    NOBODY,
    /** There is no leader, and the committer waits for the writers that were acknowledged. */
    OFFERED,
    CALLER,
    COMMITTER
  }

  private final Store store;
  private final StoreGate gate;
  private final AckTracker receipts;
  private final AtomicReference<Turn> turn = new AtomicReference<>(Turn.NOBODY);
  private final Thread committer;
  private final Turnstile appending = new Turnstile();
  private RecordGroup filling = new RecordGroup(); // guarded by this
  private volatile boolean closed;
  private volatile Thread visiting; // calls a replay's visitor; written under the store's monitor
  private volatile boolean listened; // the last writer added a listener, and did not block
  private final WaitHistory idleSpins = new WaitHistory(); // used by the committer

  // The thread that has the turn writes these.
  private final ReturningWriters writers = new ReturningWriters();
  private RecordGroup spare = new RecordGroup();
  private volatile long takenToken; // the last one that is no longer in filling
  private volatile long expectedToken; // the last one once the acknowledged writers have returned
  private volatile long deadlineNs; // for their return
  private volatile Thread acknowledging; // null while no listeners are called

  /** Takes ownership of the store, which is closed with this log. */
  public GroupedLog(Store store) {
    this.store = store;
    this.gate = new StoreGate(store);
    this.receipts = new AckTracker(store.records());
    this.takenToken = store.records();
    this.committer = Thread.ofPlatform().daemon().name("group-commit").unstarted(this::work);
    committer.start();
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    long token;
    boolean full;
    if (Thread.currentThread() == acknowledging
        && receipts.isPending(receipts.lastToken() + 1 - AckTracker.MAX_PENDING)) {
      throw inListener("append"); // it would wait for a free token
    }
    try (Turnstile _ = appending.enter()) {
      synchronized (this) {
        if (closed) {
          throw new IOException("the log is closed");
        }
        token = receipts.next();
        filling.add(record);
        full =
            filling.byteCount() >= MAX_GROUP_BYTES || filling.size() >= AckTracker.MAX_PENDING / 4;
      }
    }
    if (token == expectedToken && listened && turn.get() == Turn.OFFERED) {
      LockSupport.unpark(committer);
    }
    if (full) {
      LibraryCall.attempt(() -> makeRoom(token));
    }
    return token;
  }

  /** A listener can't wait: it may run on the thread that has the turn. */
  private void makeRoom(long token) throws IOException, InterruptedException {
    if (Thread.currentThread() != acknowledging) {
      await(token);
    }
  }

  @Override
  public void await(long token) throws IOException, InterruptedException {
    if (Thread.currentThread() == acknowledging && receipts.isPending(token)) {
      throw inListener("await");
    }
    if (listened) {
      listened = false;
    }
    if (token > takenToken) {
      boolean mayLeadAlone = !ONE_CARRIER || !Thread.currentThread().isVirtual();
      if (allReturned() && takeOffered(Turn.CALLER) || mayLeadAlone && take(Turn.CALLER)) {
        commit();
      } else {
        callCommitter();
      }
    }
    receipts.await(token);
  }

  @Override
  public boolean await(long token, AckListener listener) {
    if (!listened) {
      listened = true;
    }
    receipts.await(token, listener);
    callCommitter();
    return true;
  }

  private static IllegalStateException inListener(String call) {
    return new IllegalStateException(
        "call=" + call + ": a listener of a GroupedLog would wait for its own thread");
  }

  private boolean take(Turn taker) {
    return turn.get() == Turn.NOBODY && turn.compareAndSet(Turn.NOBODY, taker);
  }

  private boolean takeOffered(Turn taker) {
    return turn.get() == Turn.OFFERED && turn.compareAndSet(Turn.OFFERED, taker);
  }

  private void callCommitter() {
    if (receipts.lastToken() > takenToken && take(Turn.COMMITTER)) {
      LockSupport.unpark(committer);
    }
  }

  private void work() {
    while (!closed || receipts.lastToken() > takenToken || turn.get() != Turn.NOBODY) {
      if (turn.get() == Turn.COMMITTER) {
        commit();
        Thread.interrupted(); // a listener's interrupt would keep this thread from sleeping
      } else if (turn.get() == Turn.OFFERED) {
        awaitWriters();
        takeOffered(Turn.COMMITTER);
      } else if (closed) {
        Thread.yield(); // a caller is about to end its turn
      } else if (!spunForTurn()) {
        LockSupport.park(this);
      }
    }
  }

  private boolean spunForTurn() {
    if (!listened || !idleSpins.isWorthTrying()) {
      return false;
    }
    boolean paid = spin(() -> turn.get() == Turn.COMMITTER);
    idleSpins.ended(paid);
    return paid;
  }

  private static boolean spin(BooleanSupplier over) {
    long endNs = System.nanoTime() + SPIN_NS;
    while (!over.getAsBoolean() && endNs - System.nanoTime() > 0) {
      Thread.onSpinWait();
    }
    return over.getAsBoolean();
  }

  /** Does not spin for threads that have blocked: they need this CPU to come back. */
  private void awaitWriters() {
    if (allReturned() || deadlineNs - System.nanoTime() <= 0) {
      return;
    }
    if (!listened || !spin(this::allReturned)) {
      while (turn.get() == Turn.OFFERED && !allReturned() && deadlineNs - System.nanoTime() > 0) {
        LockSupport.parkNanos(this, deadlineNs - System.nanoTime());
      }
    }
  }

  private boolean allReturned() {
    return receipts.lastToken() >= expectedToken;
  }

  /** Writes and acknowledges one group, and passes the turn on. */
  private void commit() {
    RecordGroup group = takeGroup();
    long startNs = System.nanoTime();
    long last = takenToken;
    writers.groupBegins(last, startNs);
    write(group);
    long endNs = System.nanoTime();
    writers.groupSynced(receipts.lastToken(), group.size(), endNs);
    expectedToken = receipts.lastToken() + group.size();
    boolean several = expectedToken - last > 1;
    long waitNs = several && writers.doReturn() ? writers.beginWait(endNs - startNs) : 0;
    acknowledging = Thread.currentThread();
    for (long token = last - group.size() + 1; token <= last; token++) {
      receipts.acknowledge(token); // no effect after a failure
    }
    acknowledging = null;
    deadlineNs = System.nanoTime() + Math.min(waitNs, MAX_WAIT_NS);
    group.clear();
    spare = group;
    if (several) {
      turn.set(Turn.OFFERED);
      LockSupport.unpark(committer);
    } else {
      turn.set(Turn.NOBODY);
      callCommitter(); // for a record whose writer saw that the turn was taken
    }
  }

  private synchronized RecordGroup takeGroup() {
    RecordGroup group = filling;
    filling = spare;
    takenToken = receipts.lastToken();
    return group;
  }

  private void write(RecordGroup group) {
    try {
      if (group.size() > 0 && receipts.isPending(takenToken)) { // nothing follows a failure
        gate.change(() -> store.write(group));
      }
    } catch (Exception | Error e) {
      acknowledging = Thread.currentThread(); // the failure calls listeners too
      receipts.fail(e instanceof IOException known ? known : new IOException(e.toString(), e));
    }
  }

  @Override
  public AckTracker receipts() {
    return receipts;
  }

  @Override
  public void replay(RecordVisitor visitor) throws IOException {
    LibraryCall.attempt(() -> {
      long last = receipts.lastToken();
      if (receipts.isPending(last)) {
        await(last);
      }
      gate.read(() -> visit(visitor));
    });
  }

  private void visit(RecordVisitor visitor) throws Exception {
    Thread outer = visiting;
    visiting = Thread.currentThread();
    try {
      store.replay(visitor);
    } finally {
      visiting = outer;
    }
  }

  @Override
  public void removeBefore(long token) throws IOException {
    LibraryCall.attempt(() -> gate.change(() -> store.removeBefore(token)));
  }

  @Override
  public long syncs() {
    return store.syncs();
  }

  /**
   * {@inheritDoc} If the store's {@code close} throws, a later call tries again. A concurrent call
   * waits for the first, and fails with it.
   *
   * @throws IOException also after a write has failed, though the store is closed then, and when a
   *     concurrent call gives up: the store's {@code close} has been waiting for another thread for
   *     5 s, and that thread may be the caller
   * @throws IllegalStateException when a listener or a replay's visitor calls it
   */
  @Override
  public void close() throws IOException {
    if (Thread.currentThread() == visiting) {
      throw new IllegalStateException("call=close: a replay's visitor would wait for its replay");
    }
    if (Thread.currentThread() == acknowledging) {
      throw inListener("close");
    }
    synchronized (this) {
      callCommitter();
      closed = true;
    }
    LockSupport.unpark(committer);
    Joining.uninterruptibly(committer);
    gate.close();
    receipts.requireWorking(); // the records of a failed write are not in the store
  }
}
