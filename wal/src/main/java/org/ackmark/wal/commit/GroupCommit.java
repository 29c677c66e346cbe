package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ackmark.wal.Level;

/**
 * The group commit policy: one sync covers all waiting commits. {@link LogCore#write(long, long)}
 * selects the records.
 *
 * <p>The thread that writes and syncs a group is its leader. The leader is chosen so that few
 * threads have to be woken:
 *
 * <ul>
 *   <li>If only one caller is waiting, that caller is the leader, and no other thread is woken.
 *   <li>With several blocking callers, the log waits for the callers of the previous group to
 *       submit their next records, provided that {@link Linger} has measured a benefit from
 *       waiting. The last caller to submit a record becomes the leader, because it is already
 *       running.
 *   <li>If acknowledgement listeners append the next records, the thread that runs the listeners
 *       becomes the leader after it has called them all.
 *   <li>In all other cases, or if the expected records do not arrive in time, the background
 *       committer thread becomes the leader. It also leads every group that {@link GroupDelay}
 *       holds back.
 * </ul>
 *
 * <p>LevelDB and PostgreSQL also use a calling thread as the leader. However, they choose the first
 * caller of a group, which must be woken before the sync can start. Letting threads take turns as
 * leader, to avoid handing work from one thread to another, is known as the Leader/Followers
 * pattern (Schmidt et al., POSA 2).
 */
final class GroupCommit implements CommitPolicy {
  /** How long an idle committer spins before it sleeps. */
  private static final long SPIN_NS = 100_000;

  /** Large enough that the system call costs little beside the copying. */
  private static final int EARLY_WRITE_BYTES = 32 << 10;

  private final LogCore core;
  private final Progress progress;
  private final AtomicBoolean leading = new AtomicBoolean();
  private final GroupDelay delay;
  private final GroupJoinWindow reunion = new GroupJoinWindow();
  private final Committer committer;

  // guarded by leading
  private final Linger linger = new Linger(true);
  private long expectedLsn;

  private volatile boolean
      wokeThreads; // with the last group; they need the processors to come back
  private volatile boolean inline; // whether listeners add the next listeners

  GroupCommit(LogCore core) {
    this.core = core;
    this.progress = core.progress();
    this.delay = core.delay();
    this.committer =
        new Committer(
            progress,
            "ackmark-committer",
            this::hasWork,
            this::leadNext,
            () -> progress.completions().isBatched() || wokeThreads ? 0 : SPIN_NS,
            reunion::pollIntervalNs);
    progress.completions().afterListeners(this::leadAfterListeners);
  }

  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    if (level != Level.SYNCED) {
      core.writeTo(lsn);
      progress.announce();
      return;
    }
    Epoch epoch = progress.epochOf(lsn);
    while (progress.durableLsn() < lsn) {
      progress.requireWorking();
      epoch.requireKept(lsn);
      if (mayLead() && takeLeadUnlessDelayed()) {
        leadOwn(lsn);
      } else {
        progress.waiters().await(lsn, epoch, progress.settledCondition(), callCommitter);
      }
    }
  }

  /** Whether the caller waits alone, or is the last one that the log waited for. */
  private boolean mayLead() {
    return reunion.isOpen()
        ? reunion.isComplete(progress.appendedLsn())
        : !committer.isActive() && progress.waiters().isEmpty() && !Parking.holdsTheOnlyCarrier();
  }

  /** If this returns false, the caller must call the committer, which leads a delayed group. */
  private boolean takeLeadUnlessDelayed() {
    if (!leading.compareAndSet(false, true)) {
      return false;
    }
    if (!delay.holds()) {
      return true;
    }
    reunion.end();
    leading.set(false);
    return false;
  }

  private final Runnable callCommitter = this::callCommitter;

  private void callCommitter() {
    if (reunion.alert() || !reunion.isOpen()) {
      committer.signal();
    }
  }

  private void leadOwn(long lsn) throws IOException {
    boolean together = reunion.isOpen();
    try {
      reunion.end(together);
      lead(together ? Long.MAX_VALUE : lsn, core.options().groupCapBytes());
    } finally {
      leading.set(false);
    }
    progress.announce();
    if (hasWork()) { // for commits that arrived meanwhile
      committer.signal();
    }
  }

  private boolean hasWork() {
    return !leading.get() && isWanted() && !reunion.isAwaited();
  }

  // Also counts records that another thread is writing: that thread may want no sync, and signals
  // nobody afterwards.
  private boolean isWanted() {
    return progress.isWorking()
        && progress.appendedLsn() > progress.durableLsn()
        && (!progress.waiters().isEmpty()
            || progress.completions().awaits(Level.SYNCED)
            || progress.completions().awaits(Level.WRITTEN));
  }

  /** Runs on the completion thread, which is running and has no more listeners to call. */
  private void leadAfterListeners() {
    boolean may = inline && reunion.isOpen() && progress.completions().awaitsOnly(Level.SYNCED);
    if (!may || !isWanted()) {
      alertCommitter(); // it leads instead
      return;
    }
    if (!takeLeadUnlessDelayed()) {
      callCommitter();
      return;
    }
    try {
      boolean leads = allReturned() || linger.budgetNs() == 0;
      if (leads && reunion.isAwaited() && progress.waiters().isEmpty()) {
        reunion.relax(); // only a listener that blocks keeps this thread from coming here again
      } else {
        alertCommitter();
      }
      if (leads) {
        reunion.end();
        lead(Long.MAX_VALUE, core.options().groupCapBytes());
      }
    } catch (IOException e) {
      // the log has failed, and every waiting thread knows
    } finally {
      leading.set(false);
    }
    progress.announce();
    if (hasWork()) { // for commits that arrived meanwhile and could not lead
      committer.signal();
    }
  }

  private void alertCommitter() {
    if (reunion.alert()) {
      committer.signal();
    }
  }

  /** Leads one group on the committer thread. */
  private void leadNext() throws IOException {
    if (!leading.compareAndSet(false, true)) {
      return; // a caller has just begun to lead its own group
    }
    try {
      reunion.end(false);
      lead(Long.MAX_VALUE, core.options().groupCapBytes() - gather());
    } finally {
      leading.set(false);
    }
    progress.announce();
  }

  private void lead(long limitLsn, long capBytes) throws IOException {
    GroupDelay.Begun group = delay.begun();
    if (capBytes > 0 && core.write(limitLsn, capBytes) == 0) {
      Parking.rest(); // all is written, or a thread is still copying the next record
    }
    progress.waiters().nextGroup();
    progress.announceWritten();
    long before = progress.durableLsn();
    long startNs = System.nanoTime();
    core.sync();
    long endNs = System.nanoTime();
    delay.synced(group);
    long acknowledged = progress.durableLsn() - before;
    boolean blocked = !progress.waiters().isEmpty();
    if (wokeThreads != blocked) {
      wokeThreads = blocked;
    }
    if (blocked || progress.completions().awaits(Level.SYNCED)) {
      long waiting = blocked ? 1 : progress.appendedLsn() - before;
      linger.ended(acknowledged, waiting, endNs - startNs, endNs);
    }
    expectedLsn = progress.appendedLsn() + acknowledged;
    // A delay that is shorter than a sync has passed before the writers can return.
    if ((blocked && linger.budgetNs() > 0 || inline) && delay.delayNs() <= endNs - startNs) {
      reunion.begin(expectedLsn, endNs + Math.max(endNs - startNs, linger.budgetNs()));
      if (!reunion.isWatched()) {
        committer.signal();
      }
    }
  }

  /** Waits for more commits; returns the number of bytes that were written meanwhile. */
  private long gather() throws IOException {
    if (delay.holds()) {
      return writeWhileDelaying();
    }
    if (allReturned() || !progress.waiters().isEmpty()) {
      return 0; // blocked threads need this processor to come back
    }
    if (progress.completions().isBatched()) {
      return 0; // the next batch may not come before this one is synced
    }
    long budgetNs = linger.spinBudgetNs(Math.max(0, expectedLsn - progress.appendedLsn()));
    return budgetNs == 0 ? 0 : writeWhileGathering(System.nanoTime() + budgetNs);
  }

  // The delay holds back only the sync, so listeners that wait for a write get it meanwhile.
  private long writeWhileDelaying() throws IOException {
    long written = 0;
    while (written < core.options().groupCapBytes() && delay.holds()) {
      if (isWriteWanted()) {
        written += core.write(Long.MAX_VALUE, core.options().groupCapBytes() - written);
        progress.announceWritten();
        Parking.rest(); // a thread may still be copying the next record
      } else {
        delay.pass(this::isWriteWanted);
      }
    }
    return written;
  }

  private boolean isWriteWanted() {
    return progress.completions().lowestAwaited(Level.WRITTEN) != Long.MAX_VALUE;
  }

  // Writes what has arrived while other records still come, so that less is left to write before
  // the sync.
  private long writeWhileGathering(long deadlineNs) throws IOException {
    long written = 0;
    while (!allReturned() && System.nanoTime() < deadlineNs) {
      if (core.ring().pendingBytes() >= EARLY_WRITE_BYTES
          && written + EARLY_WRITE_BYTES <= core.options().groupCapBytes()) {
        written += core.write(Long.MAX_VALUE, EARLY_WRITE_BYTES);
      } else {
        Parking.pause();
      }
    }
    return written;
  }

  private boolean allReturned() {
    return progress.appendedLsn() >= expectedLsn;
  }

  @Override
  public void listenerAdded(Level level) {
    if (level != Level.SYNCED) {
      delay.wake();
    }
    boolean inlineNow = progress.completions().isCurrent();
    if (inline != inlineNow) {
      inline = inlineNow;
    }
    if (inlineNow && reunion.isOpen()) {
      return; // the completion thread leads after the other listeners, or the committer does
    }
    reunion.end(); // no thread would lead if the last missing writer added a listener
    committer.signal();
  }

  @Override
  public void makeRoom() throws IOException {
    delay.end();
    core.writeSome();
    progress.announce();
  }

  @Override
  public void writeTo(long lsn) throws IOException {
    core.writeTo(lsn);
  }

  /** Takes the lead and keeps it until the truncation is done. */
  @Override
  public void pause() {
    while (progress.isWorking() && !leading.compareAndSet(false, true)) {
      delay.end();
      Parking.nap();
    }
  }

  // The writers expected to return are counted by LSNs, which the truncation has changed.
  @Override
  public void resume() {
    expectedLsn = 0;
    reunion.end();
    leading.set(false);
    if (hasWork()) {
      committer.signal();
    }
  }

  @Override
  public void close() {
    reunion.end();
    delay.end();
    committer.close();
  }
}
