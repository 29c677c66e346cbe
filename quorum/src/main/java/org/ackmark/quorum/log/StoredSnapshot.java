package org.ackmark.quorum.log;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.ackmark.wal.Level;
import org.ackmark.wal.Wal;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.directory.SnapshotCopies;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.store.CorruptSnapshotException;

/**
 * Knows which snapshot in a replica's directory can stand for discarded records. It checks the file
 * when the replica opens, and then in background passes, which read the device. A rest precedes
 * each pass, unless a user of the file {@linkplain #suspect suspects} it. A damaged file counts as
 * none, but stays until a sound one replaces it.
 *
 * <p>Thread-safe. Methods that throw {@link IOException} block on disk I/O.
 */
final class StoredSnapshot {
  /** An empty file: the log has discarded records that were no store's. */
  private static final String PLAIN_MARK = "terms.plain";

  /** One step of the check in so many retry intervals: up to 1 MiB/s by default. */
  private static final int TICKS_PER_STEP = 5;

  /** A check that can't look is reported after so many steps: at least a minute by default. */
  private static final int MAX_FAILED_STEPS = 60;

  private final Disk disk;
  private final Wal log;
  private final SnapshotCopies copies;
  private final Executor background;
  private final long restNs;
  private final LongSupplier clockNs;
  private final AtomicInteger ticks = new AtomicInteger();
  private final AtomicBoolean stepping = new AtomicBoolean();
  private final AtomicInteger losses = new AtomicInteger();

  private volatile long suspectedLsn; // of a snapshot whose next pass must not wait; or 0

  // written under this
  private volatile long lsn;
  private volatile IOException damage; // null for none
  private volatile boolean marked;
  private volatile boolean storeRecords; // at the last look
  private volatile boolean sampled; // that look has found records
  private SnapshotCopies.Check check; // null between two passes
  private volatile IOException obstacle; // has kept the check from looking for long; or null
  private long dueNs; // when the next pass may begin
  private int failedSteps;
  private boolean closed;

  /** Without a rest between passes. */
  StoredSnapshot(Disk disk, Wal log, Executor background) throws IOException {
    this(disk, log, background, Duration.ZERO, System::nanoTime);
  }

  StoredSnapshot(Disk disk, Wal log, Executor background, Duration rest, LongSupplier clockNs)
      throws IOException {
    this.restNs = rest.toNanos();
    this.clockNs = clockNs;
    this.disk = disk;
    this.log = log;
    this.copies = SnapshotCopies.in(UnreadableFileException.thrownBy(disk));
    this.background = background;
    this.marked = disk.list().contains(ReplicaDirectory.STORE_MARK);
    examine(0);
  }

  /** LSN of the newest sound snapshot; 0 when there is none. */
  long lsn() {
    return lsn;
  }

  /** How often that LSN has gone back. */
  int losses() {
    return losses.get();
  }

  /** What is wrong with the newest snapshot, or with its check; empty if nothing is. */
  Optional<String> trouble() {
    return Optional.ofNullable(damage)
        .map(e -> "its snapshot can't be read: " + e.getMessage())
        .or(() ->
            Optional.ofNullable(obstacle)
                .map(e -> "its snapshot can't be checked: " + e.getMessage()));
  }

  /** The damage, if no store can open because of it. */
  Optional<IOException> fatalDamage() {
    return Optional.ofNullable(damage).filter(_ -> marked && lsn + 1 < log.firstLsn());
  }

  /** Whether the log has had a snapshot, or holds a store's records. */
  synchronized boolean isOfStore() throws IOException {
    if (!marked) {
      sampled = log.writtenLsn() >= log.firstLsn();
      storeRecords = copies.holdsStoreRecords(log);
    }
    return wasOfStore();
  }

  /**
   * Whether its records show that the log has no store, or did before they were discarded. An
   * emptied log of version 1.0.0 shows neither this nor the opposite.
   */
  synchronized boolean isPlain() throws IOException {
    return !isOfStore() && (sampled || disk.list().contains(PLAIN_MARK));
  }

  /** Must be called before a plain log discards records, which may be its last. */
  synchronized void markPlain() throws IOException {
    mark(PLAIN_MARK);
  }

  /** The last answer of {@link #isOfStore}. */
  boolean wasOfStore() {
    return marked || storeRecords;
  }

  /** Notes a snapshot that a store here has taken, or that was checked as it arrived. */
  synchronized long refresh() throws IOException {
    long namedLsn = copies.newestLsn();
    // A listing can miss both the new snapshot and the one that it replaces.
    if (namedLsn > lsn || damage != null) {
      examine(damage == null ? namedLsn : 0);
    }
    return lsn;
  }

  /** Finds the newest sound snapshot, and reads any but that of {@code trustedLsn} for it. */
  synchronized void examine(long trustedLsn) throws IOException {
    long deletedLsn = log.firstLsn() - 1; // first, because a store takes its snapshot first
    IOException found = null;
    long soundLsn = 0;
    List<Long> listed = copies.lsns(log);
    for (long named : listed) {
      if (!marked) {
        mark(ReplicaDirectory.STORE_MARK);
        marked = true;
      }
      try {
        SnapshotCopies.Check whole = copies.check(named);
        for (boolean sound = named == trustedLsn; !sound; ) {
          sound = whole.advance();
        }
        soundLsn = named;
        break;
      } catch (NoSuchFileException e) { // a store here may have replaced it
        long newestLsn = copies.newestLsn();
        examine(newestLsn > listed.getFirst() ? newestLsn : 0);
        return;
      } catch (IOException e) {
        requireDamage(e);
        found = found == null ? e : found;
      }
    }
    var _ = copies.newestLsn(); // which makes the name durable
    settle(
        soundLsn,
        found == null && soundLsn < deletedLsn && isOfStore() ? missing(deletedLsn) : found);
  }

  /** Ends the rest, because a use of the snapshot may have met damage. Does not block. */
  void suspect() {
    suspectedLsn = lsn;
  }

  /**
   * Reads the whole snapshot, unless the replica has just examined it and served no leader since.
   */
  synchronized void examineIfRested() throws IOException {
    boolean rested = ticks.get() != 0 || clockNs.getAsLong() - dueNs >= 0;
    if (!closed && restNs > 0 && lsn > 0 && rested) {
      examine(0);
    }
  }

  static CorruptSnapshotException missing(long lsn) {
    return new CorruptSnapshotException(
        String.format(Locale.ROOT, "snapshot-%020d", lsn), 0, "the snapshot is missing");
  }

  private void mark(String name) throws IOException {
    // An in-memory log has taken no lock.
    if (log.level() != Level.RECEIVED && !disk.list().contains(name)) {
      disk.create(name, FileMethod.FDATASYNC).close();
      disk.sync();
    }
  }

  private void settle(long soundLsn, IOException found) {
    boolean lost = soundLsn < lsn;
    damage = found;
    lsn = soundLsn;
    check = null;
    dueNs = clockNs.getAsLong() + restNs;
    ticks.set(0);
    losses.addAndGet(lost ? 1 : 0); // last, so that the next session reports the lower LSN
  }

  /** Called about once in each retry interval, while a leader runs. Does not block. */
  void tick() {
    boolean due = ticks.incrementAndGet() % TICKS_PER_STEP == 0;
    if (due
        && (lsn > 0 || obstacle != null || mayPass() || !(marked || sampled))
        && stepping.compareAndSet(false, true)) {
      background.execute(this::step);
    }
  }

  /** A read that has failed may succeed later. */
  private boolean mayPass() {
    return damage != null && !(damage instanceof CorruptSnapshotException);
  }

  private synchronized void step() {
    stepping.set(false);
    try {
      if (!closed && (mayPass() || (isOfStore() && lsn > 0 && !advance()))) {
        examine(0);
      }
      failedSteps = 0;
      obstacle = null;
    } catch (UnreadableFileException e) { // reported, but no reason to refuse records
      settle(0, e);
    } catch (IOException e) {
      obstacle = ++failedSteps >= MAX_FAILED_STEPS ? e : null;
    }
  }

  /** Returns false if the file is damaged or gone, unless a store here has replaced it. */
  private boolean advance() throws IOException {
    try {
      if (check == null) {
        if (suspectedLsn != lsn && clockNs.getAsLong() - dueNs < 0) {
          var _ = copies.sizeBytes(lsn); // reads nothing, but shows if it was removed or replaced
          return true;
        }
        suspectedLsn = 0;
        dueNs = clockNs.getAsLong(); // so that a pass which can't begin is tried again
        copies.evict(lsn);
        check = copies.check(lsn);
      }
      if (check.advance()) {
        check = null;
        dueNs = clockNs.getAsLong() + restNs;
      }
      return true;
    } catch (NoSuchFileException e) {
      long goneLsn = lsn;
      return refresh() > goneLsn;
    } catch (IOException e) {
      requireDamage(e);
      check = null;
      return false;
    }
  }

  /**
   * Rethrows an error that says nothing about the file yet, such as too many open files. If it
   * lasts, it counts, provided that {@link #examine} gets a descriptor to list the directory.
   */
  private void requireDamage(IOException e) throws IOException {
    boolean ofFile =
        e instanceof CorruptSnapshotException
            || e instanceof UnreadableFileException
            || e instanceof AccessDeniedException;
    if (!ofFile && lsn > 0 && obstacle == null) {
      throw e;
    }
  }

  /** Waits for a step of the check, and takes no more. */
  synchronized void close() {
    closed = true;
  }
}
