package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.wal.Level;

/**
 * The commit policy that acknowledges records as soon as they are written to the operating system.
 * A blocking caller writes its own record and all earlier records; a background thread writes for
 * callers that use listeners, unless they are listeners themselves. Syncs only when a caller
 * requests {@link Level#SYNCED}.
 *
 * <p>Virtual threads take turns: while one writes, the others park. Otherwise as many as there are
 * carriers would write single records without ever unmounting, and the rest would not run.
 */
class NeverSync implements CommitPolicy {
  private static final long SPIN_NS = 50_000;

  /** Unless a write covers more records than this, a yield costs more than it saves. */
  private static final int CROWD = 2;

  private final LogCore core;
  private final Progress progress;
  private final DeferredWrite deferral = new DeferredWrite();
  private final Committer writer;
  private final Committer syncer; // of its own, because a sync of a whole segment takes long

  private final AtomicReference<Thread> turn = new AtomicReference<>(); // null when it is free
  private final Waiters.Settled mayGoOn = this::mayGoOn;
  private volatile boolean crowded; // whether the last turn wrote for several threads

  NeverSync(LogCore core) {
    this.core = core;
    this.progress = core.progress();
    this.writer =
        new Committer(
            progress,
            "ackmark-writer",
            () -> !deferral.holdsBack() && hasWrites(),
            this::makeRoom,
            () -> progress.completions().isBatched() ? 0 : SPIN_NS,
            deferral::pollIntervalNs);
    this.syncer =
        new Committer(progress, "ackmark-committer", this::hasSyncs, this::writeAndSync, SPIN_NS);
    progress.completions().afterListeners(this::writeAfterListeners);
  }

  LogCore core() {
    return core;
  }

  /** Writes records and acknowledges them. Subclasses may block before either. */
  long write() throws IOException, InterruptedException {
    return writeUninterruptibly();
  }

  long writeUninterruptibly() throws IOException {
    return core.write(Long.MAX_VALUE, core.options().groupCapBytes());
  }

  /** Like {@link #write} up to {@code lsn}, but leaves undone what would wait for a sync. */
  void writeWithoutWaiting(long lsn) throws IOException {
    core.write(lsn, core.options().groupCapBytes());
  }

  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    if (level == Level.SYNCED) {
      syncUpTo(lsn);
    } else if (progress.acknowledgedLsn() < lsn) {
      writeUpTo(lsn);
    }
  }

  /** Leaves the sync to the syncer while another one runs, so that an interrupt ends the wait. */
  private void syncUpTo(long lsn) throws IOException, InterruptedException {
    Epoch epoch = progress.epochOf(lsn);
    core.writeTo(lsn);
    progress.announce();
    while (progress.durableLsn() < lsn) {
      progress.requireWorking();
      epoch.requireKept(lsn);
      if (core.isSyncing()) {
        progress.waiters().await(lsn, epoch, progress.settledCondition(), syncer::signal);
      } else {
        core.sync();
        progress.announce();
      }
    }
  }

  private void writeUpTo(long lsn) throws IOException, InterruptedException {
    Epoch epoch = progress.epochOf(lsn);
    boolean takesTurns = Thread.currentThread().isVirtual();
    if (takesTurns && crowded) {
      // Lets others append too. In its turn, pinned waiters could keep it from every carrier.
      Thread.yield();
    }
    while (progress.acknowledgedLsn() < lsn) {
      progress.requireWorking();
      epoch.requireKept(lsn);
      if (takesTurns && !turn.compareAndSet(null, Thread.currentThread())) {
        progress.writers().await(lsn, epoch, mayGoOn, () -> {});
        continue;
      }
      long bytes = takesTurns ? writeInTurn() : write();
      progress.announce();
      if (bytes == 0 && progress.acknowledgedLsn() < lsn) {
        Parking.rest(); // a thread is still copying a record at or below lsn
      }
    }
  }

  private long writeInTurn() throws IOException, InterruptedException {
    try {
      long before = progress.acknowledgedLsn();
      long bytes = write();
      crowded = progress.acknowledgedLsn() - before > CROWD;
      return bytes;
    } finally {
      endTurn();
    }
  }

  /**
   * Ends this thread's turn, if it has one. It must do so before it sleeps, because pinned threads
   * that wait for the turn may occupy every carrier.
   */
  final void endTurn() {
    if (turn.compareAndSet(Thread.currentThread(), null)) {
      progress.writers().wake(mayGoOn);
    }
  }

  private boolean mayGoOn(long lsn) {
    return turn.get() == null || lsn <= progress.acknowledgedLsn() || !progress.isWorking();
  }

  private boolean hasWrites() {
    return progress.completions().awaits(Level.WRITTEN) && isBehind(Level.WRITTEN);
  }

  /**
   * One write serves all records that the listeners have appended, and no thread is woken. A write
   * that may wait for a sync is left to the writer, because all listeners would wait with it.
   */
  private void writeAfterListeners() {
    if (deferral.isOpen()) {
      try {
        long lsn = progress.appendedLsn();
        if (!progress.completions().isReady() && !core.changesSegment()) {
          writeWithoutWaiting(lsn);
          progress.announce();
        }
      } catch (IOException e) {
        // the log has ended, and every waiting thread knows
      }
      deferral.end();
      if (hasWrites()) {
        writer.signal();
      }
    }
  }

  private boolean hasSyncs() {
    return (progress.completions().awaits(Level.SYNCED) || !progress.waiters().isEmpty())
        && isBehind(Level.SYNCED);
  }

  private boolean isBehind(Level level) {
    return progress.isWorking() && progress.lsnAt(level) < progress.appendedLsn();
  }

  private void writeAndSync() throws IOException {
    if (writeUninterruptibly() == 0) {
      Parking.rest(); // a thread is still copying the next record
    }
    progress.announceWritten();
    core.sync();
    progress.announce();
  }

  @Override
  public void listenerAdded(Level level) {
    if (level == Level.SYNCED) {
      syncer.signal();
    } else if (!progress.completions().isCurrent() || !progress.completions().awaitsOnly(level)) {
      deferral.end();
      writer.signal();
    } else if (deferral.begin()) {
      writer.signal();
    }
  }

  @Override
  public void makeRoom() throws IOException {
    if (writeUninterruptibly() == 0) {
      Parking.rest(); // a thread is still copying the next record
    }
    progress.announce();
  }

  @Override
  public void writeTo(long lsn) throws IOException {
    core.writeTo(lsn);
  }

  @Override
  public void close() {
    writer.close();
    syncer.close();
  }
}
