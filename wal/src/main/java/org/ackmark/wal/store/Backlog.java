package org.ackmark.wal.store;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Applies backpressure to asynchronous key-value writes by limiting the memory that pending writes
 * use. A write is pending until its future completes. The log buffer's size limit is not enough,
 * because slow callbacks can keep a write pending long after its record has left the buffer.
 * Thread-safe.
 *
 * <p>A stage may wait for the very writer that is held back, and there is no way to find out what a
 * thread waits for. So only progress counts. Completion is <i>stalled</i> while a write is
 * acknowledged or in its stages, and no further write completes. A slow disk is therefore no stall.
 *
 * <ul>
 *   <li>A writer waits at {@link #MAX_BYTES}. After a short stall it goes on, and the limit is
 *       {@link #HARD_BYTES} until the backlog has drained.
 *   <li>At that limit a writer waits again, and fails after a long stall.
 *   <li>Stages of any store have {@link #HARD_BYTES} of their own, so that other writers can't make
 *       two stores wait for each other. Beyond that they wait like a writer, or fail at once if
 *       they would wait for their own thread.
 * </ul>
 */
final class Backlog {
  static final long MAX_BYTES = 8 << 20;
  static final long HARD_BYTES = 64 << 20;

  /** A writer waits for at least so many bytes, so that it is not woken for each write. */
  private static final long STEP_BYTES = MAX_BYTES / 2;

  /** About what a write takes beside its keys and values. */
  private static final int BYTES_PER_WRITE = 256;

  /** How often a waiting writer checks for progress. */
  private static final long POLL_MS = 100;

  // Stalls are counted in polls, so that a pause of the whole process counts as one.
  static final int SHORT_STALL_POLLS = 10;
  static final int LONG_STALL_POLLS = 100;

  /** Set on threads that complete stages of any store; two stores may write to each other. */
  private static final ThreadLocal<Boolean> COMPLETES = new ThreadLocal<>();

  private final LongSupplier acknowledgedLsn;
  private final BooleanSupplier isCompletionThread;
  private final long pollMs;
  private final AtomicLong addedBytes = new AtomicLong();
  private final AtomicLong removedBytes = new AtomicLong();
  private final AtomicLong stagesBytes = new AtomicLong(); // added by stages above MAX_BYTES
  private final AtomicLong addedLsn = new AtomicLong(); // of one of the latest writes
  private final AtomicReference<Thread> inStage = new AtomicReference<>();
  private volatile long wakeAtBytes = Long.MAX_VALUE; // of removedBytes; written under this
  private volatile boolean raised; // whether the limit is HARD_BYTES
  private volatile Thread completionThread; // null before the first stage

  // guarded by this
  private long stalledAtBytes = -1; // of removedBytes
  private long polledNs;
  private int stalledPolls;

  Backlog(Acknowledgement acknowledgement) {
    this(acknowledgement::reachedLsn, acknowledgement.log()::isCompletionThread, POLL_MS);
  }

  Backlog(LongSupplier acknowledgedLsn, BooleanSupplier isCompletionThread, long pollMs) {
    this.acknowledgedLsn = acknowledgedLsn;
    this.isCompletionThread = isCompletionThread;
    this.pollMs = pollMs;
  }

  static long bytes(Batch batch) {
    return (long) batch.encodedBytes() + BYTES_PER_WRITE;
  }

  /**
   * If the backlog is full, blocks until enough of the current writes are complete. Later writes do
   * not count, or the completion thread, which never waits, could keep others out.
   *
   * @throws IOException when the hard limit is reached and waiting does not help
   */
  void awaitRoom() throws IOException, InterruptedException {
    long added = addedBytes.get();
    long pending = added - removedBytes.get();
    if (pending < MAX_BYTES) {
      if (raised && pending <= STEP_BYTES) {
        raised = false;
      }
    } else if (isStage()) {
      awaitRoomForStage(added);
    } else if ((!raised || pending >= HARD_BYTES) && awaitRemoved(added - STEP_BYTES)) {
      raised = false;
    }
  }

  private void awaitRoomForStage(long added) throws IOException, InterruptedException {
    if (stagesBytes.get() < HARD_BYTES) {
      return;
    }
    if (inStage.get() == Thread.currentThread() || isCompletionThread.getAsBoolean()) {
      throw full("the caller is the thread that must complete them");
    }
    awaitRemoved(added - HARD_BYTES + STEP_BYTES);
  }

  private boolean isStage() {
    return COMPLETES.get() != null || isCompletionThread.getAsBoolean();
  }

  private long pendingBytes() {
    return addedBytes.get() - removedBytes.get();
  }

  /** Returns false if the writer may go on only because completion is stalled. */
  private synchronized boolean awaitRemoved(long bytes) throws IOException, InterruptedException {
    long lsn = addedLsn.get();
    while (true) {
      wakeAtBytes = Math.min(wakeAtBytes, bytes); // before the check
      long removed = removedBytes.get();
      if (removed >= bytes) {
        return true;
      }
      // The thread may also be held up by another store, or by another listener of the log.
      poll(removed, inStage.get() != null || acknowledgedLsn.getAsLong() >= lsn);
      if (stalledPolls >= SHORT_STALL_POLLS && pendingBytes() < HARD_BYTES) {
        raised = true;
        return false;
      }
      if (stalledPolls >= LONG_STALL_POLLS) {
        throw full(
            "none has completed for "
                + LONG_STALL_POLLS * pollMs
                + " ms: a stage or listener is blocked, perhaps by the caller");
      }
      wait(pollMs);
    }
  }

  /** All writers share the count, so each stall delays them only once. */
  private void poll(long removed, boolean due) {
    long nowNs = System.nanoTime();
    if (removed != stalledAtBytes) {
      stalledAtBytes = removed;
      stalledPolls = 0;
      polledNs = nowNs;
    } else if (due && nowNs - polledNs >= TimeUnit.MILLISECONDS.toNanos(pollMs)) {
      stalledPolls++;
      polledNs = nowNs;
    }
  }

  private IOException full(String reason) {
    return new IOException(
        "the write was refused and not appended: incomplete writes hold bytes=%s, limit=%s, and %s"
            .formatted(pendingBytes(), HARD_BYTES, reason));
  }

  /** Adds an appended write. Returns whether it counts as a stage's, for {@link #remove}. */
  boolean add(long bytes, long lsn) {
    addedLsn.setRelease(lsn);
    boolean byStage = addedBytes.addAndGet(bytes) - removedBytes.get() > MAX_BYTES && isStage();
    if (byStage) {
      stagesBytes.addAndGet(bytes);
    }
    return byStage;
  }

  /** Notes that this thread runs the stages of a write, until {@link #completed}. */
  void completing() {
    inStage.setRelease(Thread.currentThread());
    if (completionThread != Thread.currentThread()) {
      completionThread = Thread.currentThread();
      COMPLETES.set(true);
    }
  }

  void completed() {
    inStage.setRelease(null);
  }

  void remove(long bytes, boolean byStage) {
    if (byStage) {
      stagesBytes.addAndGet(-bytes);
    }
    if (removedBytes.addAndGet(bytes) >= wakeAtBytes) {
      synchronized (this) {
        wakeAtBytes = Long.MAX_VALUE;
        notifyAll();
      }
    }
  }
}
