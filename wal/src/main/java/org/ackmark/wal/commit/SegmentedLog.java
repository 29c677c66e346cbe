package org.ackmark.wal.commit;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import org.ackmark.wal.AckListener;
import org.ackmark.wal.AcknowledgesByWatermark;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalFailedException;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.segment.Recovery;

/**
 * The log implementation for all file-backed variants: segment files combined with a commit policy.
 *
 * <p>Writes and syncs can run on application threads. If such an operation throws an unchecked
 * exception, such as a {@link StackOverflowError}, the log is marked as permanently failed, because
 * other threads may depend on the unfinished operation.
 */
public final class SegmentedLog implements Wal, AcknowledgesByWatermark {
  private static final int MAX_CLOSING_ATTEMPTS = 100;

  private final Disk disk;
  private final WalOptions options;
  private final Closeable lock;
  private final String closedMessage;
  private final LogCore core;
  private final Progress progress;
  private final CommitPolicy policy;
  private final IdleMarker idleMarker;
  private final Replays replays = new Replays();
  private final Truncations truncations;
  private final Reads reads;
  private final Recovery.Cut recoveryCut;
  private final Closing closing = Closing.of(this::closeFromNowOn);
  private volatile Thread closer; // the last to take the steps of closing

  private SegmentedLog(Disk disk, WalOptions options, Closeable lock, Recovery.Opened opened) {
    Recovery.Recovered recovered = opened.recovered();
    this.disk = disk;
    this.options = options;
    this.lock = lock;
    this.closedMessage = "the log of directory=" + disk + " is closed";
    this.recoveryCut = recovered.cut();
    this.core = new LogCore(options, disk.blockBytes(), opened.writer(), recovered.lastLsn());
    this.progress = core.progress();
    this.idleMarker = new IdleMarker(core);
    this.policy = policy(core);
    try {
      this.truncations = new Truncations(disk, core, policy, replays, recovered);
      this.reads = new Reads(disk, core, replays, truncations);
    } catch (Error e) {
      policy.close(); // it may have a thread
      throw e;
    }
  }

  private static CommitPolicy policy(LogCore core) {
    return switch (core.options().variant().policy()) {
      case NEVER -> new NeverSync(core);
      case PER_COMMIT -> new PerCommitSync(core);
      case GROUP -> new GroupCommit(core, new GroupJoinWindow());
      case PIPELINED_GROUP -> new PipelinedGroup(core);
      case INTERVAL -> new IntervalSync(core);
      case NONE -> throw new IllegalArgumentException("variant=" + core.options().variant());
    };
  }

  /**
   * Locks the directory, recovers the log in it, and starts a new epoch. Blocks on disk I/O.
   *
   * @throws IllegalArgumentException when a mapped file would have to grow, which it can't
   * @throws org.ackmark.wal.CorruptLogException when durable data is corrupt or missing
   * @throws org.ackmark.wal.io.LogLockedException when the directory is in use by another log
   */
  public static SegmentedLog open(Disk disk, WalOptions options) throws IOException {
    if (options.variant().fileMethod() == FileMethod.MAPPED
        && options.preallocation() == Preallocation.APPEND) {
      throw new IllegalArgumentException(
          "preallocation=APPEND can't be used with variant="
              + options.variant()
              + ", because a mapped file can't grow");
    }
    return open(disk, options, () -> Recovery.open(disk, options));
  }

  /** For backups only: opens a log just to append to it. See {@link Recovery#resume}. */
  public static SegmentedLog resume(Disk disk, WalOptions options, long firstLsn, long lastLsn)
      throws IOException {
    return open(disk, options, () -> Recovery.resume(disk, options, firstLsn, lastLsn));
  }

  private static SegmentedLog open(
      Disk disk, WalOptions options, ScopedValue.CallableOp<Recovery.Opened, IOException> recovery)
      throws IOException {
    Closeable lock = disk.lock();
    Recovery.Opened opened = null;
    try {
      opened = recovery.call();
      return new SegmentedLog(disk, options, lock, opened);
    } catch (Throwable e) {
      try (lock;
          Closeable _ = opened == null ? null : opened.writer()) {
        throw e;
      }
    }
  }

  @Override
  public long append(ByteBuffer record) throws IOException {
    WalOptions.requireRecordBytes(record.remaining());
    idleMarker.watch();
    while (true) {
      progress.requireOpen();
      progress.requireWorking();
      long lsn = offer(record);
      if (lsn != 0) {
        return lsn;
      }
      makeRoom();
    }
  }

  @Override
  public long tryAppend(ByteBuffer record) throws IOException {
    WalOptions.requireRecordBytes(record.remaining());
    idleMarker.watch();
    progress.requireOpen();
    progress.requireWorking();
    long lsn = offer(record);
    if (lsn == 0) { // the ring also refuses when the log has just ended
      progress.requireOpen();
      progress.requireWorking();
    }
    return lsn;
  }

  private long offer(ByteBuffer record) throws IOException {
    try {
      return core.ring().offer(record);
    } catch (RuntimeException | Error e) {
      progress.requireWorking(); // it has failed if the record had its LSN
      throw e;
    }
  }

  private void makeRoom() throws IOException {
    progress.completions().requireMayWait("append");
    try {
      policy.makeRoom();
    } catch (RuntimeException | Error e) {
      progress.fault.thrown = e;
      throw progress.failed(e);
    }
  }

  @Override
  public void await(long lsn, Level level) throws IOException, InterruptedException {
    Epoch epoch = progress.epoch();
    progress.requireAppended(lsn);
    progress.requireOpen();
    if (lsn > progress.lsnAt(level)) {
      awaitBeyond(lsn, level);
    }
    epoch.requireKept(lsn); // otherwise another record with this LSN reached the level
  }

  private void awaitBeyond(long lsn, Level level) throws IOException, InterruptedException {
    progress.completions().requireMayWait("await");
    try {
      progress.requireWorking();
      core.delay().commitsArrived(lsn, level, 1);
      policy.await(lsn, level);
    } catch (IOException e) {
      if (progress.isWorking() || lsn > progress.lsnAt(level)) {
        throw e;
      } // otherwise the record reached the level before the log ended
    } catch (RuntimeException | Error e) {
      progress.fault.thrown = e;
      throw progress.failed(e);
    }
  }

  @Override
  public void await(long lsn, Level level, AckListener listener) throws IOException {
    Objects.requireNonNull(listener, "listener");
    Epoch epoch = progress.epoch();
    progress.requireAppended(lsn);
    progress.requireOpen();
    if (lsn > progress.lsnAt(level)) {
      progress.requireWorking();
      int commits = listener instanceof BatchListener batch ? Math.max(1, batch.commits()) : 1;
      core.delay().commitsArrived(lsn, level, commits);
    }
    progress.completions().add(lsn, epoch, level, listener);
    try {
      progress.completions().added(lsn, level);
      if (lsn > progress.lsnAt(level)) {
        policy.listenerAdded(level);
      }
    } catch (RuntimeException | Error e) { // such as for a thread that can't be started
      progress.fault.thrown = e;
      progress.fail(e); // the listener learns of it
    }
  }

  @Override
  public boolean isCompletionThread() {
    return progress.completions().isCurrent();
  }

  @Override
  public boolean syncsEachCommit() {
    return policy instanceof PerCommitSync;
  }

  @Override
  public boolean delaysSyncs() {
    return core.delay().isSet();
  }

  @Override
  public Level level() {
    return options.variant().level();
  }

  @Override
  public Guarantee guarantee() {
    return options.variant().guarantee();
  }

  @Override
  public long firstLsn() {
    return truncations.firstLsn();
  }

  @Override
  public long appendedLsn() {
    return progress.appendedLsn();
  }

  @Override
  public long writtenLsn() {
    return progress.acknowledgedLsn();
  }

  @Override
  public long durableLsn() {
    return progress.durableLsn();
  }

  @Override
  public Optional<Disk> directory() {
    return Optional.of(disk);
  }

  @Override
  public long originOf(long lsn) {
    return core.originOf(lsn);
  }

  @Override
  public WalCounters counters() {
    return core.counters(truncations.appends());
  }

  /** Describes the torn tail, if any, that recovery truncated when this log was opened. */
  public Recovery.Cut recoveryCut() {
    return recoveryCut;
  }

  @Override
  public long replay(long fromLsn, RecordVisitor visitor) throws IOException {
    return reads.replay(fromLsn, Long.MAX_VALUE, visitor);
  }

  @Override
  public long replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    return reads.replay(fromLsn, toLsn, visitor);
  }

  @Override
  public long follow(long fromLsn, Level level, RecordVisitor visitor)
      throws IOException, InterruptedException {
    idleMarker.watch();
    return reads.follow(fromLsn, level, visitor);
  }

  @Override
  public void truncateBefore(long lsn) throws IOException {
    truncations.truncateBefore(lsn);
  }

  @Override
  public void truncateAfter(long lsn) throws IOException {
    truncations.truncateAfter(lsn);
  }

  @Override
  public void skipTo(long lsn) throws IOException {
    truncations.skipTo(lsn);
  }

  @Override
  public boolean releaseSpares() throws IOException {
    return truncations.releaseSpares();
  }

  @Override
  public void close() throws IOException {
    progress.completions().requireMayWait("close");
    replays.requireOutside("close");
    try {
      closing.close();
    } finally {
      // Not among the steps, nor in any other call: a listener may be waiting for them.
      if (closer == Thread.currentThread()) {
        progress.completions().awaitEnd();
      }
    }
  }

  private void closeFromNowOn() throws IOException {
    closer = Thread.currentThread();
    try {
      progress.beginClosing(closedMessage);
      closeThoughHeapIsFull();
    } catch (RuntimeException | Error e) {
      progress.fault.thrown = e; // every step can be repeated, but a sync would prove nothing
      throw e;
    }
    if (progress.durableLsn() < progress.appendedLsn()) {
      Throwable cause =
          progress.ended() instanceof WalFailedException e ? e : progress.fault.thrown;
      throw new WalFailedException(
          "%s, but the records after lsn=%s may be lost: %s"
              .formatted(closedMessage, progress.durableLsn(), cause),
          cause);
    }
  }

  /**
   * Retries after an OutOfMemoryError. After a failed open the caller can't retry, and the
   * directory would stay locked.
   */
  private void closeThoughHeapIsFull() throws IOException {
    try {
      sealAndRelease();
    } catch (OutOfMemoryError e) {
      progress.fault.thrown = e;
      for (int i = 0; i < MAX_CLOSING_ATTEMPTS && !closesNow(); i++) {
        Parking.nap();
      }
      throw e;
    }
  }

  private boolean closesNow() throws IOException {
    try {
      sealAndRelease();
      return true;
    } catch (OutOfMemoryError e) {
      return false;
    }
  }

  private void sealAndRelease() throws IOException {
    try (Closeable _ = this::release) {
      core.ring().close(); // it holds everything that other threads still want to write
      idleMarker.close();
      policy.close();
      truncations.afterRunning(this::seal);
    }
  }

  /** Makes every record durable and seals the log. */
  private void seal() throws IOException {
    if (progress.isWorking()) {
      policy.writeTo(progress.appendedLsn());
      core.sync();
      core.mark(EntryType.SEAL, 0);
      core.syncMark();
      core.sealNext();
    }
  }

  /** After an error the directory stays locked, because a write may still be in flight. */
  private void release() throws IOException {
    progress.ended(); // a fault comes first
    progress.end(new WalClosedException(closedMessage)); // running calls write nothing from now on
    try {
      replays.exclusively(this::closeFiles);
    } finally {
      progress.completions().close();
    }
  }

  private void closeFiles() throws IOException {
    reads.free();
    try {
      core.closeFiles();
    } catch (IOException | RuntimeException e) {
      try (lock) {
        throw e;
      }
    }
    lock.close();
  }
}
