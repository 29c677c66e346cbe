package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.ackmark.wal.Level;

/**
 * A group commit policy like {@link GroupCommit}, but with several group writes in flight. Each
 * group is one write to a separate file range, and is durable when the write returns. Writes may
 * complete in any order, but records are acknowledged in LSN order. (TigerBeetle's journal does the
 * same with io_uring.) This policy requires direct I/O, because with buffered I/O each sync would
 * also wait for the dirty pages of the other groups.
 *
 * <p>On some devices concurrent writes delay each other, for example when each must flush a cache.
 * Writing one large group at a time then gives lower latency. {@link Linger} measures the latency
 * of both strategies and selects the faster strategy.
 *
 * <p>The committer threads use the Leader/Followers pattern: one thread collects a group, hands the
 * collecting role to another thread, and writes the group. A blocking caller that finds no write in
 * flight writes its group itself, unless {@link GroupDelay} holds it back.
 */
final class PipelinedGroup implements CommitPolicy {
  private static final long SPIN_NS = 50_000;

  private final LogCore core;
  private final Progress progress;
  private final GroupDelay delay;
  private final AtomicBoolean gathering = new AtomicBoolean();
  private final List<Committer> committers = new ArrayList<>();
  private final int groups;
  private final Runnable callCommitter = this::callCommitter;

  private final ArrayDeque<StagedGroup> idle = new ArrayDeque<>(); // guarded by this
  private volatile int idleCount; // written under the same lock

  // guarded by this: groups that ended before an earlier one did
  private final List<long[]> endedEarly = new ArrayList<>();
  private long endedLsn;
  private final Linger linger = new Linger(false);

  private volatile int allowed; // 1 or groups: how many may be in flight; written under this lock

  PipelinedGroup(LogCore core) {
    this.core = core;
    this.progress = core.progress();
    this.delay = core.delay();
    this.groups = core.options().groupsInFlight();
    this.endedLsn = progress.durableLsn();
    this.idleCount = groups;
    this.allowed = groups;
    for (int i = 0; i < groups; i++) {
      idle.add(core.newGroup());
      committers.add(
          new Committer(
              progress,
              "ackmark-committer-" + i,
              this::mayGather,
              this::lead,
              i == 0 ? SPIN_NS : 0));
    }
  }

  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    Epoch epoch = progress.epochOf(lsn);
    endDelayBelowSynced(level);
    while (progress.durableLsn() < lsn) {
      progress.requireWorking();
      epoch.requireKept(lsn);
      if (!allIdle() || Parking.holdsTheOnlyCarrier() || !writeGroupUnlessDelayed()) {
        progress.waiters().await(lsn, epoch, progress.settledCondition(), callCommitter);
      }
    }
  }

  /** A wait for a write is never delayed, and here each write is a sync. */
  private void endDelayBelowSynced(Level level) {
    if (level != Level.SYNCED) {
      delay.end();
    }
  }

  private boolean allIdle() {
    return idleCount == groups;
  }

  private void awaitAllIdle() {
    while (progress.isWorking() && !allIdle()) {
      Parking.nap();
    }
  }

  private boolean mayGather() {
    return hasWork() && !gathering.get() && idleCount > groups - allowed;
  }

  private boolean hasWork() {
    return progress.isWorking()
        && core.ring().hasClaimed()
        && (!progress.waiters().isEmpty()
            || progress.completions().awaits(Level.SYNCED)
            || progress.completions().awaits(Level.WRITTEN));
  }

  private void lead() throws IOException {
    if (!writeDelayedGroup()) {
      Parking.rest(); // a thread is still copying the next record
    }
  }

  /** Returns false when there was no record, or another thread is gathering. */
  private boolean writeGroup() throws IOException {
    return gathering.compareAndSet(false, true) && writeGathered();
  }

  /** Like {@link #writeGroup}, but leaves a delayed group to a committer, which must be called. */
  private boolean writeGroupUnlessDelayed() throws IOException {
    if (!gathering.compareAndSet(false, true)) {
      return false;
    }
    if (delay.holds()) {
      gathering.set(false);
      return false;
    }
    return writeGathered();
  }

  /** Like {@link #writeGroup}, but first waits for the delay. Only for a committer thread. */
  private boolean writeDelayedGroup() throws IOException {
    if (!gathering.compareAndSet(false, true)) {
      return false;
    }
    if (delay.holds()) {
      delay.pass(() -> false);
    }
    return writeGathered();
  }

  private boolean writeGathered() throws IOException {
    StagedGroup group = take();
    boolean staged = false;
    try {
      GroupDelay.Begun begun = begin();
      staged = stage(group);
      if (staged) {
        callCommitter(); // for records that were appended meanwhile
        write(group, begun);
      }
    } finally {
      put(group);
    }
    if (hasWork()) {
      callCommitter(); // for threads that found no idle group
    }
    return staged;
  }

  private GroupDelay.Begun begin() throws IOException {
    try {
      return delay.begun();
    } catch (Throwable e) { // this thread would go on gathering for ever
      progress.fault.thrown = e;
      throw progress.failed(e);
    }
  }

  private boolean stage(StagedGroup group) throws IOException {
    try {
      boolean staged = group != null && core.stage(group);
      if (staged) {
        progress.waiters().nextGroup();
      }
      return staged;
    } finally {
      gathering.set(false);
    }
  }

  private synchronized StagedGroup take() {
    StagedGroup group = idle.poll();
    idleCount = idle.size();
    return group;
  }

  private synchronized void put(StagedGroup group) {
    if (group != null) {
      idle.add(group);
      idleCount = idle.size();
    }
  }

  private void write(StagedGroup group, GroupDelay.Begun begun) throws IOException {
    boolean moved;
    try {
      long startNs = System.nanoTime();
      group.write();
      delay.synced(begun);
      moved = ended(group.firstLsn(), group.lastLsn(), startNs);
    } catch (Throwable e) {
      progress.fault.thrown = e;
      throw progress.failed(e);
    }
    if (moved) {
      progress.announce();
      delay.wake(); // the next group may have too few siblings now
    }
  }

  /** Notes the end of a group's write; returns true if the durable LSN moved. */
  private synchronized boolean ended(long firstLsn, long lastLsn, long startNs) throws IOException {
    if (firstLsn != endedLsn + 1) {
      endedEarly.add(new long[] {firstLsn, lastLsn});
      return false;
    }
    long before = endedLsn;
    endedLsn = lastLsn;
    boolean moved;
    do {
      moved = endedEarly.removeIf(this::follows); // each may let another one follow
    } while (moved);
    chooseDepth(before, startNs);
    core.completed(endedLsn);
    return true;
  }

  /** Called under this lock, before the records above {@code before} are acknowledged. */
  private void chooseDepth(long before, long startNs) {
    long nowNs = System.nanoTime();
    linger.ended(endedLsn - before, progress.appendedLsn() - before, nowNs - startNs, nowNs);
    int next = linger.lingers() ? 1 : groups;
    if (next != allowed) {
      allowed = next;
    }
  }

  private boolean follows(long[] firstAndLast) {
    boolean follows = firstAndLast[0] == endedLsn + 1;
    endedLsn = follows ? firstAndLast[1] : endedLsn;
    return follows;
  }

  private void callCommitter() {
    if (gathering.get()) {
      return; // the gathering thread checks again
    }
    for (int i = 0; i < allowed; i++) {
      Committer committer = committers.get(i);
      if (!committer.isActive()) {
        committer.signal();
        return;
      }
    }
  }

  @Override
  public void listenerAdded(Level level) {
    endDelayBelowSynced(level);
    callCommitter();
  }

  @Override
  public void makeRoom() throws IOException {
    if (!writeGroup()) {
      delay.end();
      Parking.nap(); // all groups are being written; one of them ends soon
    }
  }

  @Override
  public void writeTo(long lsn) throws IOException {
    progress.requireWorking();
    while (progress.durableLsn() < lsn) {
      makeRoom();
      progress.requireWorking();
    }
    awaitAllIdle();
  }

  @Override
  public void pause() {
    while (progress.isWorking() && !gathering.compareAndSet(false, true)) {
      delay.end();
      Parking.nap();
    }
    awaitAllIdle();
  }

  // After a truncation, the next group follows the LSN that was kept.
  @Override
  public void resume() {
    synchronized (this) {
      endedLsn = progress.durableLsn();
      endedEarly.clear();
    }
    gathering.set(false);
    callCommitter();
  }

  @Override
  public void close() {
    delay.end();
    committers.forEach(Committer::close);
  }
}
