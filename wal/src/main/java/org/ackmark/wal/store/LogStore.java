package org.ackmark.wal.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.ackmark.wal.CorruptLogException;
import org.ackmark.wal.Guarantee;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.commit.GroupListener;
import org.ackmark.wal.directory.FailStopDisk;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.io.ReadOnlyLogException;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * A key-value store that keeps its data in memory and its changes in a log.
 *
 * <p>Records are applied in LSN order. A write becomes visible when its record is acknowledged, and
 * only then does the call return. Records are acknowledged at the durability level set in {@link
 * StoreOptions}, which defaults to the log's own level. A write that has returned has the
 * durability stated by {@link #guarantee}. <b>If the log acknowledges before it syncs, a value that
 * was read may be lost when the kernel crashes or the power fails</b>; call {@link #sync} where
 * that matters.
 *
 * <p>With {@link StoreOptions#DEFAULTS} the store takes snapshots by itself, and deletes the
 * records that they replace. {@link StoreOptions#MANUAL} keeps the whole log until {@link
 * #snapshot} is called.
 *
 * <p>Any number of threads may use the store. Reads take no lock and never block. Each read sees
 * the state as of a single LSN, so it never sees part of a batch. That state is at least as recent
 * as the state seen by any call that returned before the read began. When the log fails, writes
 * fail, and reads continue to return the acknowledged state.
 */
public final class LogStore implements KeyValue {
  private final Wal log;
  private final Acknowledgement acknowledgement;
  private final ApplyQueue queue;
  private final Backlog backlog;
  private final SnapshotFiles files;
  private final Snapshots snapshots;
  private final boolean readOnly;
  private volatile Optional<Housekeeper> housekeeper;
  private final StoreRecovery recovery;
  private volatile boolean closed;

  private LogStore(
      Wal log,
      StoreState recovered,
      SnapshotFiles files,
      long durableSnapshotLsn,
      long snapshotBytes,
      StoreOptions options,
      StoreRecovery how,
      boolean readOnly)
      throws IOException {
    this.log = log;
    this.files = files;
    this.readOnly = readOnly;
    this.acknowledgement = new Acknowledgement(log, options.level().orElse(log.level()));
    this.recovery = how;
    this.queue = new ApplyQueue(log, recovered);
    this.backlog = new Backlog(acknowledgement);
    this.snapshots = new Snapshots(log, queue, files, options, durableSnapshotLsn, snapshotBytes);
    this.housekeeper =
        readOnly
            ? Optional.empty()
            : Housekeeper.start(files.disk(), log, queue, snapshots, options);
  }

  /**
   * Opens the store in {@code disk}: loads the newest valid snapshot and replays the log from
   * there. Blocks while it reads. If a crash interrupts the opening, the next recovery gives the
   * same result.
   *
   * <p>In a replica's directory, a store over a single log can only be read. It changes no
   * snapshot, and writes, {@link #snapshot} and {@link #clean} throw a {@link
   * ReadOnlyLogException}.
   *
   * @param disk the directory of the store; {@link org.ackmark.wal.io.PosixDisk} implements it on
   *     the real file system
   * @throws org.ackmark.wal.io.LogLockedException when the directory is in use by another log
   * @throws CorruptSnapshotException when a snapshot that the log can't replace is damaged or
   *     missing
   * @throws CorruptLogException when the log ends before the snapshot, or is damaged itself
   * @throws IllegalArgumentException when the log can never reach the level that the options ask
   *     for
   * @throws IOException when the directory can't be read
   */
  public static LogStore open(Disk disk, LogOpener opener, StoreOptions options)
      throws IOException {
    Disk shared = new FailStopDisk(disk);
    long knownDurableLsn = SnapshotFiles.highestLsn(shared);
    Wal log =
        opener.open(shared, knownDurableLsn); // from here on this store holds the directory's lock
    try {
      return recover(shared, log, options);
    } catch (IOException | RuntimeException | Error e) {
      try (log) {
        throw e;
      }
    }
  }

  private static LogStore recover(Disk disk, Wal log, StoreOptions options) throws IOException {
    SnapshotFiles files = new SnapshotFiles(disk);
    long syncedLsn = SnapshotFiles.highestLsn(disk);
    if (log.appendedLsn() < syncedLsn) {
      throw new CorruptLogException(
          disk.toString(),
          0,
          log.appendedLsn() + 1,
          "the log ends before the snapshot at lsn=" + syncedLsn + ", so log records are missing");
    }
    List<CorruptSnapshotException> refused = new ArrayList<>();
    StoreReplay.Replayed replayed = files.recover(log, refused);
    long loadedLsn = replayed.snapshotLsn();
    StoreState state = replayed.state();
    boolean ofReplica = ReplicaDirectory.holdsTerms(disk);
    boolean readOnly = ofReplica && refusesChanges(log);
    long durableSnapshotLsn = loadedLsn;
    if (!readOnly) {
      durableSnapshotLsn = makeDurable(files, loadedLsn, log.firstLsn());
      // An in-memory log never looks at the directory, so it does not know whose it is.
      if (!ofReplica || log.level() != Level.RECEIVED) {
        files.deleteTemporaries();
      }
      files.deleteOlder(durableSnapshotLsn);
    }
    StoreRecovery how = new StoreRecovery(loadedLsn, state.lsn() - loadedLsn, refused);
    return new LogStore(
        log, state, files, durableSnapshotLsn, replayed.snapshotBytes(), options, how, readOnly);
  }

  /** Asks with a call that changes nothing, because a wrapper hides the log's class. */
  private static boolean refusesChanges(Wal log) throws IOException {
    try {
      log.truncateBefore(1);
      return false;
    } catch (ReadOnlyLogException e) {
      return true;
    }
  }

  /**
   * Makes sure that a snapshot is durable before anything that it replaces is deleted. Unless the
   * log starts after the snapshot, an earlier sync of the snapshot's name may have failed. A sync
   * that succeeds now would not prove that the name is durable, so the snapshot is written again.
   * If the disk is too full for that, everything that it replaces stays until the next snapshot.
   *
   * @return the LSN up to which a durable snapshot replaces the log
   */
  private static long makeDurable(SnapshotFiles files, long loadedLsn, long firstLsn)
      throws IOException {
    if (loadedLsn < firstLsn) {
      files.disk().sync();
      return loadedLsn;
    }
    try {
      files.rewrite(loadedLsn);
      return loadedLsn;
    } catch (NoSpaceException e) {
      return firstLsn - 1;
    }
  }

  @Override
  public Optional<Bytes> get(Bytes key) throws IOException {
    return visible().get(key);
  }

  @Override
  public Versioned read(Bytes key) throws IOException {
    return visible().read(key);
  }

  @Override
  public List<Entry> scan(Bytes from, Bytes to, int limit) throws IOException {
    return visible().scan(from, to, limit);
  }

  @Override
  public List<Change> export(Bytes from, int limit) throws IOException {
    return visible().export(from, limit);
  }

  @Override
  public CompletionStage<Level> reach(Level wanted) {
    try {
      return acknowledgement.raise(visible().lsn(), wanted);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  StoreState visible() throws IOException {
    if (closed) {
      throw new WalClosedException("the store is closed");
    }
    return queue.visible();
  }

  /** {@inheritDoc} A write that has returned has the durability stated by {@link #guarantee}. */
  @Override
  public boolean write(Batch batch) throws IOException, InterruptedException {
    if (Thread.currentThread().isInterrupted()) {
      backlog.awaitRoom(); // this write would join the backlog
    }
    ApplyQueue.PendingWrite write = new ApplyQueue.PendingWrite(batch);
    queue.append(write);
    queue.prepare(write);
    try {
      acknowledgement.await(write.lsn());
    } catch (InterruptedException e) {
      CompletableFuture<Boolean> later = new Outcome(write, batch).later(); // it still gets visible
      if (later.isCompletedExceptionally()) {
        e.addSuppressed(later.exceptionNow());
      }
      throw e;
    }
    return acknowledged(write);
  }

  /**
   * {@inheritDoc} Stages complete on the log's completion thread, in LSN order, after their write
   * has become visible. The call blocks uninterruptibly while the log's buffer is full, or while
   * incomplete writes occupy 8 MiB.
   *
   * <p>A stage may be waiting for the caller. So if no acknowledged write completes for 1 s, the
   * limit rises to 64 MiB. If none completes for 10 s at that limit, the returned stage fails with
   * an {@link IOException}, and nothing is appended. Calls from stages of any store have another 64
   * MiB; beyond that, calls on this store's completion thread fail at once.
   */
  @Override
  public CompletionStage<Boolean> writeAsync(Batch batch) {
    ApplyQueue.PendingWrite write = new ApplyQueue.PendingWrite(batch);
    Outcome outcome = new Outcome(write, batch);
    try {
      Uninterrupted.run(backlog::awaitRoom);
      queue.append(write);
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
    return outcome.later();
  }

  /** The result of a write for which no thread waits. */
  private final class Outcome implements GroupListener {
    private final CompletableFuture<Boolean> stage = new CompletableFuture<>();
    private final ApplyQueue.PendingWrite write;
    private final long bytes;
    private boolean byStage;

    Outcome(ApplyQueue.PendingWrite write, Batch batch) {
      this.write = write;
      this.bytes = Backlog.bytes(batch);
    }

    /** The write must be appended. */
    CompletableFuture<Boolean> later() {
      byStage = backlog.add(bytes, write.lsn());
      boolean listens = false;
      try {
        acknowledgement.await(write.lsn(), this);
        listens = true;
      } catch (IOException e) {
        stage.completeExceptionally(e);
      } finally {
        if (!listens) {
          backlog.remove(bytes, byStage);
        }
      }
      return stage;
    }

    @Override
    public void beginsGroup(long lastLsn) {
      write.beginsGroup(lastLsn);
    }

    @Override
    public void completed(long lsn, IOException failure) {
      backlog.remove(bytes, byStage);
      try {
        backlog.completing();
        if (failure == null) {
          stage.complete(acknowledged(write));
        } else {
          stage.completeExceptionally(failure);
        }
      } catch (RuntimeException | Error e) { // the next write that is acknowledged applies it
        stage.completeExceptionally(e);
      } finally {
        backlog.completed();
      }
    }
  }

  private boolean acknowledged(ApplyQueue.PendingWrite write) {
    boolean tookEffect = queue.acknowledged(write);
    if (housekeeper.isPresent()) {
      housekeeper.get().wroteSome();
    }
    return tookEffect;
  }

  /**
   * Makes every visible write durable at {@link org.ackmark.wal.Level#SYNCED}. Blocks on disk I/O.
   *
   * @throws UnsupportedOperationException when the log can never sync
   * @throws IOException when the log has failed or is closed
   * @throws InterruptedException when interrupted while waiting
   */
  public void sync() throws IOException, InterruptedException {
    long lsn = visible().lsn();
    if (lsn >= log.firstLsn()) {
      Snapshots.syncLog(log, lsn);
    }
  }

  /**
   * Writes the visible state to a snapshot file and cleans the log as far as the {@link
   * LowWaterMark} allows. Reads and writes continue meanwhile. The log is synced first; the
   * snapshot is durable before the low-water mark, and the mark before anything is deleted. Blocks
   * on disk I/O; a second caller waits for the first. If the newest snapshot already holds the
   * visible state, no new one is written.
   *
   * @return the LSN up to which the durable snapshot holds every record; 0 for an empty store
   * @throws UnsupportedOperationException when the log can never sync
   * @throws IOException when writing fails; the older snapshot and the log stay valid, and {@link
   *     #snapshotLsn} shows whether the new snapshot is already durable
   * @throws InterruptedException when interrupted while waiting for the log or for another snapshot
   */
  public long snapshot() throws IOException, InterruptedException {
    requireWritable("snapshot");
    return snapshots.take();
  }

  /**
   * Raises the log's low-water mark as far as the {@link LowWaterMark} allows. Blocks on disk I/O.
   *
   * @throws IOException when the log has failed or is closed
   * @throws InterruptedException when interrupted while waiting for a snapshot in progress
   */
  public void clean() throws IOException, InterruptedException {
    requireWritable("clean");
    snapshots.clean();
  }

  private void requireWritable(String call) throws ReadOnlyLogException {
    if (readOnly) {
      throw new ReadOnlyLogException(call, files.disk());
    }
  }

  /** What a backup of every visible write reads. */
  BackupSource backupSource() {
    return new BackupSource(log, Optional.of(files.disk()), Optional.of(this), this::syncVisible);
  }

  private long syncVisible() throws IOException {
    long lastLsn = visible().lsn();
    if (lastLsn > log.durableLsn()) {
      Uninterrupted.run(() -> Snapshots.syncLog(log, lastLsn));
    }
    return lastLsn;
  }

  /** The LSN up to which the newest durable snapshot holds every record; 0 when there is none. */
  public long snapshotLsn() {
    return snapshots.durableLsn();
  }

  /** The LSN of the last visible record; 0 when there is none. */
  public long visibleLsn() {
    return queue.visible().lsn();
  }

  /** Returns the durability guarantee for acknowledged writes. */
  public Guarantee guarantee() {
    return acknowledgement.guarantee();
  }

  /** Returns the log's operation counts since it was opened. */
  public WalCounters counters() {
    return log.counters();
  }

  /** Returns a summary of the recovery performed when the store was opened. */
  public StoreRecovery recovery() {
    return recovery;
  }

  /**
   * Returns the failure of the latest automatic snapshot or log cleanup; empty when it succeeded.
   * Also says so when {@link StoreOptions#DEFAULTS} lets a long log grow to keep its history.
   */
  public Optional<Exception> housekeepingFailure() {
    return housekeeper.flatMap(Housekeeper::failure);
  }

  /**
   * Waits for a snapshot in progress, then closes the log. That syncs every appended record and
   * completes every waiting write. Every call, also a second or a concurrent one, returns normally
   * only when the log is synced and closed; see {@link Wal#close}.
   */
  @Override
  public void close() throws IOException {
    // Every call takes every step, and the log decides who waits: only it knows its own threads.
    boolean wasClosed = closed;
    closed = true;
    housekeeper.ifPresent(Housekeeper::close);
    snapshots.close();
    try {
      log.close();
    } catch (IllegalStateException e) {
      if (!wasClosed) { // the log refuses this thread, so the store stays open
        snapshots.resume();
        housekeeper = housekeeper.map(Housekeeper::resumed);
        closed = false;
      }
      throw e;
    }
  }
}
