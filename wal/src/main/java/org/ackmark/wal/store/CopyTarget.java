package org.ackmark.wal.store;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.commit.SegmentedLog;
import org.ackmark.wal.directory.FailStopDisk;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;
import org.ackmark.wal.segment.StoredLog;
import org.ackmark.wal.thread.Uninterrupted;

/** The locked directory that a backup or a restore writes to. Not thread-safe. */
final class CopyTarget implements Closeable {
  /** Runs on every platform, syncs once, and takes no more space than the records. */
  private static final WalOptions OPTIONS =
      WalOptions.of(Variant.BUFFERED)
          .withPreallocation(Preallocation.APPEND, 0)
          .withBufferBytes(1 << 20);

  private final Disk below;
  private final Disk disk; // refuses new files once a sync has failed
  private final String mark;
  private final Closeable lock;
  private final List<Readers> readers = new ArrayList<>();
  private Wal log; // null until it is needed

  /** Refuses a directory because of the files that it holds. */
  interface Check {
    void of(List<String> names) throws IOException;
  }

  private CopyTarget(Disk disk, String mark) throws IOException {
    this.below = new Private(disk);
    this.disk = new FailStopDisk(below);
    this.mark = mark;
    this.lock = disk.lock();
  }

  /**
   * Locks a directory that passes {@code check}.
   *
   * @param mark the file that keeps the directory from opening until the copy is whole
   */
  static CopyTarget lock(Disk disk, String mark, Check check) throws IOException {
    check.of(names(disk)); // locking would leave a file in a directory that is not ours
    CopyTarget target = new CopyTarget(disk, mark);
    try {
      check.of(names(disk));
      return target;
    } catch (IOException | RuntimeException | Error e) {
      try (target) {
        throw e;
      }
    }
  }

  /** The files of a directory, without its lock file. */
  static List<String> names(Disk disk) throws IOException {
    return disk.list().stream().filter(name -> !name.equals(PosixDisk.LOCK_NAME)).toList();
  }

  static boolean isOfLogOrStore(String name) {
    return StoredLog.owns(name)
        || SnapshotName.lsn(name).isPresent()
        || SnapshotName.isTemporary(name);
  }

  Disk disk() {
    return disk;
  }

  /** Closes the files that are created from now on to all other users. */
  void admitOnly(Readers allowed) {
    readers.add(allowed);
  }

  /**
   * Also closes the directory and its older files, if they have the owner of a file that was just
   * written.
   */
  void confine(String ownFile) throws IOException {
    for (Readers allowed : readers) {
      allowed.confineAll(disk, ownFile);
    }
  }

  /** Leaves only the mark in a directory that is empty or has the mark; durable on return. */
  void beginAnew() throws IOException {
    List<String> names = names(disk);
    if (names.equals(List.of(mark))) {
      disk.delete(mark); // its sync may have failed, and another one would prove nothing
    }
    if (names.size() <= 1) {
      createMark();
    }
    for (String name : names) {
      if (!name.equals(mark)) {
        disk.delete(name);
      }
    }
    disk.sync();
    confine(mark);
  }

  private void createMark() throws IOException {
    below.create(mark, FileMethod.FDATASYNC).close();
  }

  /** Removes the mark; durable on return. All else must be durable before. */
  void removeMark() throws IOException {
    disk.delete(mark);
    try {
      disk.sync();
    } catch (IOException e) {
      // A crash could bring the mark back later, so the directory must not be used meanwhile.
      try {
        createMark();
      } catch (IOException again) {
        e.addSuppressed(again);
      }
      throw e;
    }
  }

  /** Opens the log of an earlier backup, and removes its records above {@code lsn}. */
  void continueAfter(long lsn, StoredBackup old) throws IOException {
    log =
        old.log() == null
            ? SegmentedLog.resume(new Unmarked(), OPTIONS, old.firstLsn(), old.lastLsn())
            : Wal.open(new Unmarked(), OPTIONS);
    if (log.appendedLsn() > lsn) {
      log.truncateAfter(lsn);
    }
  }

  /** The origin of the records that are appended next. */
  long nextOrigin() {
    return log.originOf(log.appendedLsn() + 1);
  }

  /**
   * Opens or creates the log. If it ends before {@code lsn}, discards its records and returns true.
   */
  boolean reach(long lsn) throws IOException {
    if (log == null) {
      log = Wal.open(new Unmarked(), OPTIONS);
    }
    boolean skips = log.appendedLsn() < lsn;
    if (skips) {
      log.skipTo(lsn + 1);
    }
    return skips;
  }

  /** Appends the record that follows the log's last one. */
  void append(long lsn, ByteBuffer record) throws IOException {
    if (lsn != log.appendedLsn() + 1) {
      throw new IOException(
          "lsn=" + lsn + " is out of sequence; the copy ends at lsn=" + log.appendedLsn());
    }
    log.append(record);
  }

  /**
   * Makes the records durable, discards those below {@code firstLsn}, and closes the log.
   *
   * @return the log's low-water mark
   */
  long closeLog(long firstLsn) throws IOException {
    if (log.appendedLsn() > log.durableLsn()) {
      Uninterrupted.run(() -> log.await(log.appendedLsn(), Level.SYNCED));
    }
    log.truncateBefore(firstLsn);
    log.close();
    return log.firstLsn();
  }

  @Override
  public void close() throws IOException {
    try (lock) {
      if (log != null) {
        log.close();
      }
    }
  }

  /** Makes each new file private, because a directory of another owner stays open. */
  private final class Private extends ForwardingDisk {
    Private(Disk open) {
      super(open);
    }

    @Override
    public LogFile create(String name, FileMethod method) throws IOException {
      super.create(name, method).close();
      for (Readers allowed : readers) {
        allowed.confineNew(this, name);
      }
      return open(name, method);
    }
  }

  /** The directory as its own log sees it: locked already, and without the mark. */
  private final class Unmarked extends ForwardingDisk {
    Unmarked() {
      super(disk);
    }

    @Override
    public List<String> list() throws IOException {
      return super.list().stream().filter(name -> !name.equals(mark)).toList();
    }

    @Override
    public Closeable lock() {
      return () -> {};
    }
  }
}
