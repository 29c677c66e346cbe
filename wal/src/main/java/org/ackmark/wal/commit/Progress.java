package org.ackmark.wal.commit;

import java.io.IOException;
import org.ackmark.wal.Level;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.WalFailedException;

/**
 * Tracks a log's watermarks (the appended, written and durable LSNs), the threads and listeners
 * waiting on them, and whether the log has failed or closed. To advance a watermark, a thread must
 * hold the lock that is documented on the watermark's field, and then call {@link #announce}.
 * Thread-safe.
 */
final class Progress implements Watermarks {
  private final AppendRing ring;
  final Fault fault;
  private final Waiters waiters = new Waiters();
  private final Waiters writers = new Waiters(); // wait for another thread's write
  private final Waiters writeFollowers = new Waiters(); // make no policy act, like the next field
  private final Waiters syncFollowers = new Waiters();
  private final Completions completions = new Completions(this);
  private final Waiters.Settled settled = this::settled;
  private final Waiters.Settled writeSettled = lsn -> lsn <= acknowledgedLsn() || !isWorking();

  private volatile long writtenLsn; // written under the I/O lock
  private volatile long durableLsn; // under the sync lock, or the I/O lock if each write is a sync
  private volatile long admittedLsn = Long.MAX_VALUE; // guarded by this; see admit
  private volatile IOException ended; // set once, guarded by this
  private volatile String closing; // the message for callers, once closing has begun
  private volatile Epoch epoch = new Epoch(); // written under the sync lock and the I/O lock

  /** All records up to {@code lastLsn} are durable; new ones come from {@code ring}. */
  Progress(AppendRing ring, long lastLsn) {
    this.ring = ring;
    this.fault = ring.fault();
    restartAfter(lastLsn);
  }

  Waiters waiters() {
    return waiters;
  }

  Waiters writers() {
    return writers;
  }

  Completions completions() {
    return completions;
  }

  long appendedLsn() {
    return ring.appendedLsn();
  }

  long writtenLsn() {
    return writtenLsn;
  }

  long durableLsn() {
    return durableLsn;
  }

  /** How far {@link Level#WRITTEN} is reached; a policy may hold written records back. */
  long acknowledgedLsn() {
    return Math.max(durableLsn, Math.min(writtenLsn, admittedLsn));
  }

  /** From the first call on, a record is acknowledged only when admitted here or durable. */
  synchronized void admit(long lsn) {
    admittedLsn = Math.min(lsn, writtenLsn); // the log may have been cut since the caller read it
  }

  /** {@inheritDoc} After a failure only durable records count; the rest may be lost. */
  @Override
  public long lsnAt(Level level) {
    if (ended instanceof WalFailedException) {
      return durableLsn;
    }
    return switch (level) {
      case RECEIVED -> ring.appendedLsn();
      case WRITTEN -> acknowledgedLsn();
      case SYNCED -> durableLsn;
    };
  }

  /** {@inheritDoc} Ends the log now if a fault was only reported so far. */
  @Override
  public IOException ended() {
    Throwable thrown = fault.thrown;
    return ended == null && thrown != null ? failed(thrown) : ended;
  }

  boolean isWorking() {
    return ended == null && fault.thrown == null;
  }

  /** From now on {@link #requireOpen} throws; running calls and the closing thread go on. */
  void beginClosing(String message) {
    closing = message;
  }

  boolean isClosing() {
    return closing != null;
  }

  void requireOpen() throws WalClosedException {
    if (closing != null) {
      throw new WalClosedException(closing);
    }
  }

  void requireWorking() throws IOException {
    IOException cause = ended();
    if (cause instanceof WalFailedException) {
      throw new WalFailedException(cause.getMessage(), cause);
    }
    if (cause != null) {
      throw new WalClosedException(cause.getMessage());
    }
  }

  void requireAppended(long lsn) {
    if (lsn < 1 || lsn > ring.appendedLsn()) {
      throw new IllegalArgumentException("lsn=" + lsn + " appendedLsn=" + ring.appendedLsn());
    }
  }

  /** The current epoch; must be read before an LSN is compared with the appended one. */
  Epoch epoch() {
    return epoch;
  }

  /** Returns the epoch that holds the record; throws if no record has that LSN any more. */
  Epoch epochOf(long lsn) throws IOException {
    Epoch present = epoch;
    if (lsn > ring.appendedLsn()) {
      throw Epoch.cutOff(lsn);
    }
    return present;
  }

  void written(long lsn) {
    writtenLsn = lsn;
  }

  /** Throws if the log has failed, because nothing is acknowledged then. */
  void publishDurable(long lsn) throws IOException {
    synchronized (this) {
      if (isWorking()) {
        durableLsn = lsn;
        return;
      }
    }
    requireWorking();
  }

  /**
   * For a file whose writes sync. The durable LSN comes first: a commit that finds its record
   * written has nothing left to sync, and returns.
   */
  void writtenAndSynced(long lsn) throws IOException {
    publishDurable(lsn);
    writtenLsn = lsn;
  }

  /**
   * Continues after {@code lastLsn} when the records above {@code keptLsn} are gone. Fails the
   * listeners of those records; threads that wait for them fail when {@link #announce} wakes them.
   */
  void cutAfter(long keptLsn, long lastLsn) {
    completions.cutAfter(epoch, keptLsn);
    ring.restartAfter(lastLsn);
    restartAfter(lastLsn);
    epoch = epoch.next();
  }

  /** Sets both watermarks, when the log was opened or truncated. */
  private synchronized void restartAfter(long lsn) {
    writtenLsn = lsn;
    durableLsn = lsn;
    admittedLsn = admittedLsn == Long.MAX_VALUE ? admittedLsn : lsn;
  }

  /** Fails the log permanently; returns the exception that the caller must throw. */
  IOException failed(Throwable cause) {
    fault.thrown = cause;
    Object what =
        cause instanceof IOException && cause.getMessage() != null ? cause.getMessage() : cause;
    return end(new WalFailedException("the log has failed: " + what, cause));
  }

  /**
   * Like {@link #failed}, for the log's own threads, which must go on. Can be repeated.
   *
   * @return false when there was too little memory to notify every waiting thread and listener
   */
  boolean fail(Throwable cause) {
    try {
      failed(cause);
      return true;
    } catch (OutOfMemoryError e) {
      return false; // the fault is reported, and IdleMarker tries again
    }
  }

  /** Ends the log: nothing more is acknowledged. Returns how it ended, now or earlier. */
  IOException end(IOException how) {
    synchronized (this) {
      ended = ended == null ? how : ended;
    }
    announce();
    return ended;
  }

  /** Wakes threads and listeners whose record has reached its level. */
  void announce() {
    waiters.wake(settled);
    completions.signal();
    writers.wake(writeSettled);
    syncFollowers.wake(settled);
    writeFollowers.wake(writeSettled);
  }

  /** Wakes those that wait only for the write, before a sync makes the others wait. */
  void announceWritten() {
    if (completions.awaits(Level.WRITTEN)) {
      completions.signal();
    }
    writeFollowers.wake(writeSettled);
  }

  /**
   * Sleeps until the log has reached {@code lsn}, is truncated below it, or ends. The record need
   * not exist yet, and nothing is written or synced for this caller.
   */
  void awaitPassively(long lsn, Epoch since, Level level) throws InterruptedException {
    if (level == Level.SYNCED) {
      syncFollowers.await(lsn, since, settled, () -> {});
    } else {
      writeFollowers.await(lsn, since, writeSettled, () -> {});
    }
  }

  /** The condition that ends a wait for the sync of an LSN, unless a truncation ends it. */
  Waiters.Settled settledCondition() {
    return settled;
  }

  private boolean settled(long lsn) {
    return lsn <= durableLsn || !isWorking();
  }
}
