package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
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
 *   <li>If the log waits for blocking callers to return, the last of them becomes the leader,
 *       because it is already running.
 *   <li>If acknowledgement listeners append the next records, the thread that runs the listeners
 *       becomes the leader after it has called them all. So it does if they make another thread,
 *       such as an event loop, append the records: it then waits for those awake.
 *   <li>In all other cases, or if the expected records do not arrive in time, the background
 *       committer thread becomes the leader. It also leads every group that {@link GroupDelay}
 *       holds back.
 * </ul>
 *
 * <p>Apart from that delay, a group waits only in the {@link GroupJoinWindow}. The window opens if
 * the writers {@linkplain ReturningWriters do come back}, unless {@link Linger} has measured that
 * they are served faster in two alternating groups. {@link org.ackmark.wal.WalOptions} states the
 * contract.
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
  private final AtomicLong commits = new AtomicLong(); // all that have waited for a sync
  private final GroupDelay delay;
  private final GroupJoinWindow window;
  private final Committer committer;

  // guarded by leading
  private final ReturningWriters writers = new ReturningWriters();
  private final Linger linger = new Linger(true);
  private boolean callerLeads;

  private volatile boolean
      wokeThreads; // with the last group; they need the processors to come back
  private volatile boolean inline; // whether listeners add the next listeners
  private volatile boolean awaitsWriters; // otherwise the window is only for calling listeners
  private volatile boolean spins; // whether the committer waits out the window awake
  private volatile boolean relays; // whether the completion thread does, after the listeners
  private volatile boolean gathers; // whether it does so now, and is therefore in no listener

  GroupCommit(LogCore core, GroupJoinWindow window) {
    this.core = core;
    this.window = window;
    this.progress = core.progress();
    this.delay = core.delay();
    this.committer =
        new Committer(
            progress,
            "ackmark-committer",
            this::hasWork,
            this::leadNext,
            () -> progress.completions().isBatched() || wokeThreads || relays ? 0 : SPIN_NS,
            window::pollIntervalNs);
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
    commits.incrementAndGet();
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
    return window.isOpen()
        ? window.isComplete(commits.get())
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
    window.end();
    leading.set(false);
    return false;
  }

  private final Runnable callCommitter = this::callCommitter;

  private void callCommitter() {
    if (window.alert() || !window.isOpen() || spins) {
      committer.signal();
    }
  }

  private void leadOwn(long lsn) throws IOException {
    boolean together = window.isOpen();
    try {
      callerLeads = true;
      window.end(together);
      lead(together ? Long.MAX_VALUE : lsn, core.options().groupCapBytes());
    } finally {
      callerLeads = false;
      leading.set(false);
    }
    progress.announce();
    if (hasWork()) { // for commits that arrived meanwhile
      committer.signal();
    }
  }

  private boolean hasWork() {
    return !leading.get() && isWanted() && (spins || !window.isAwaited());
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
    if (relays && window.isOpen()) {
      leadWhenWritersReturn();
      return;
    }
    if (!window.isOpen() || !listenersMayLead() || !isWanted()) {
      if (window.isOpen() && !awaitsWriters && !progress.completions().isReady()) {
        window.end();
        callCommitter();
      } else {
        alertCommitter(); // it leads instead
      }
      return;
    }
    if (!takeLeadUnlessDelayed()) {
      callCommitter();
      return;
    }
    try {
      boolean leads = !awaitsWriters || window.isComplete(commits.get());
      relaxCommitterIf(leads && window.isAwaited());
      if (leads) {
        window.end();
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

  /** If the committer led, it would have to wake the completion thread after each sync. */
  private void leadWhenWritersReturn() {
    if (progress.completions().isReady()) {
      return; // this thread comes here again, after those listeners
    }
    if (!leading.compareAndSet(false, true)) {
      window.end();
      callCommitter();
      return;
    }
    try {
      long writtenBytes = gatherOnCompletionThread();
      window.end(); // first, so that a listener is either seen below or calls the committer
      boolean leads = isWanted() && isCompletionThreadFree();
      relaxCommitterIf(leads);
      if (leads) {
        lead(Long.MAX_VALUE, core.options().groupCapBytes() - writtenBytes);
      }
    } catch (IOException e) {
      // the log has failed, and every waiting thread knows
    } finally {
      leading.set(false);
    }
    progress.announce();
    if (hasWork()) {
      committer.signal();
    }
  }

  private long gatherOnCompletionThread() throws IOException {
    gathers = true;
    try {
      return gather();
    } finally {
      gathers = false;
    }
  }

  private boolean isCompletionThreadFree() {
    return progress.completions().awaitsOnly(Level.SYNCED) && !progress.completions().isReady();
  }

  /** A listener for a lower level would have to wait while the completion thread syncs. */
  private boolean listenersMayLead() {
    return inline && progress.completions().awaitsOnly(Level.SYNCED);
  }

  /** Once the completion thread leads, only a listener that blocks keeps it from leading again. */
  private void relaxCommitterIf(boolean completionThreadLeads) {
    if (completionThreadLeads && progress.waiters().isEmpty()) {
      window.relax();
    } else {
      alertCommitter();
    }
  }

  private void alertCommitter() {
    if (window.alert()) {
      committer.signal();
    }
  }

  /** Leads one group on the committer thread. */
  private void leadNext() throws IOException {
    if (!leading.compareAndSet(false, true)) {
      return; // a caller has just begun to lead its own group
    }
    try {
      if (relays) {
        var _ = window.alert(); // a listener may be blocked, so this thread must keep the deadlines
      }
      long writtenBytes = gather();
      window.end(false);
      lead(Long.MAX_VALUE, core.options().groupCapBytes() - writtenBytes);
    } finally {
      leading.set(false);
    }
    progress.announce();
  }

  private void lead(long limitLsn, long capBytes) throws IOException {
    GroupDelay.Begun group = delay.begun();
    writers.groupBegins(commits.get(), System.nanoTime());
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
    prepareNextGroup(before, endNs - startNs, endNs);
  }

  /** Opens the window, if the next group should wait for the records above {@code beforeLsn}. */
  private void prepareNextGroup(long beforeLsn, long syncNs, long nowNs) {
    long acknowledged = progress.durableLsn() - beforeLsn;
    boolean blocked = !progress.waiters().isEmpty();
    boolean listened = progress.completions().awaits(Level.SYNCED);
    if (wokeThreads != blocked) {
      wokeThreads = blocked;
    }
    writers.groupSynced(commits.get(), countServed(), nowNs);
    boolean waits = false;
    if (writers.doReturn() && (blocked || listened)) {
      linger.ended(acknowledged, blocked ? 1 : progress.appendedLsn() - beforeLsn, syncNs, nowNs);
      // The next batch may not come before this one is synced.
      waits = linger.lingers() && (blocked || !progress.completions().isBatched());
    }
    boolean callsListeners = listenersMayLead() && progress.completions().isReady();
    // Blocked threads need this processor to come back.
    boolean awake = (waits || writers.doesLoneWriterReturn()) && !blocked && !callsListeners;
    boolean relaysNow = awake && mayRelay();
    boolean spinsNow = awake && waits && !relaysNow;
    if (awaitsWriters != waits || spins != spinsNow || relays != relaysNow) {
      relays = relaysNow;
      awaitsWriters = waits;
      spins = spinsNow;
    }
    if (!waits && !callsListeners && !relaysNow) {
      return;
    }
    long limitNs = Math.max(syncNs, linger.budgetNs());
    long waitNs =
        waits ? writers.beginWait(limitNs) : Math.min(ReturningWriters.LONE_RETURN_NS, limitNs);
    if (callsListeners) {
      waitNs = limitNs; // the completion thread ends it sooner
    } else if (waits && awake) {
      waitNs = Math.min(waitNs, linger.spinBudgetNs(acknowledged));
    }
    window.begin(writers.expectedCount(), nowNs + waitNs);
    if (!spinsNow && !window.isWatched()) {
      committer.signal();
    }
  }

  /** Only the committer may wait for a delay, and it calls brief listeners itself. */
  private boolean mayRelay() {
    return !delay.isSet()
        && progress.completions().hasDueListener()
        && progress.completions().awaitsOnly(Level.SYNCED);
  }

  /** The commits that the sync acknowledges. */
  private int countServed() {
    return progress.waiters().countUpTo(progress.durableLsn())
        + progress.completions().countSynced()
        + (callerLeads ? 1 : 0);
  }

  /**
   * Waits for more commits, and returns the number of bytes that were written meanwhile. Only the
   * sync is held back: listeners that wait for a write get it, and in the window a large group is
   * written in parts, so that less is left to do at the end.
   */
  private long gather() throws IOException {
    long capBytes = core.options().groupCapBytes();
    long written = 0;
    while (written < capBytes) {
      boolean delayed = delay.holds();
      if (!delayed && !areListenersReturning()) {
        break;
      }
      if (isWriteWanted()) {
        written += core.write(Long.MAX_VALUE, capBytes - written);
        progress.announceWritten();
        Parking.rest(); // a thread may still be copying the next record
      } else if (delayed) {
        delay.pass(this::isWriteWanted);
      } else if (core.ring().pendingBytes() >= EARLY_WRITE_BYTES) {
        written += core.write(Long.MAX_VALUE, Math.min(EARLY_WRITE_BYTES, capBytes - written));
      } else {
        Parking.rest(); // the returning writers may have been woken on this processor
      }
    }
    return written;
  }

  private boolean areListenersReturning() {
    return (gathers ? isCompletionThreadFree() : spins)
        && window.isAwaited()
        && !window.isComplete(commits.get())
        && progress.waiters().isEmpty();
  }

  private boolean isWriteWanted() {
    return progress.completions().awaits(Level.WRITTEN) // takes no lock, unlike the next call
        && progress.completions().lowestAwaited(Level.WRITTEN) != Long.MAX_VALUE;
  }

  @Override
  public void listenerAdded(Level level) {
    if (level == Level.SYNCED) {
      commits.incrementAndGet();
    } else {
      delay.wake();
    }
    boolean inlineNow = progress.completions().isCurrent();
    if (inline != inlineNow) {
      inline = inlineNow;
    }
    if (!inlineNow && !gathers) {
      alertCommitter(); // a listener may block, and must not delay another thread's commit
    }
    if ((inlineNow || relays) && level == Level.SYNCED && window.isOpen() && !spins) {
      return; // the completion thread leads after the other listeners, or the committer does
    }
    if (!spins) {
      window.end(); // no thread would lead if the last missing writer added a listener
    }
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

  @Override
  public void resume() {
    window.end();
    leading.set(false);
    if (hasWork()) {
      committer.signal();
    }
  }

  @Override
  public void close() {
    window.end();
    delay.end();
    committer.close();
  }
}
