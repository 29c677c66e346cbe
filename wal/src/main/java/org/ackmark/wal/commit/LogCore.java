package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.segment.Recovery;
import org.ackmark.wal.segment.Segment;
import org.ackmark.wal.segment.SegmentWriter;

/**
 * The log operations shared by all commit policies: writing records, syncing, advancing the written
 * and durable LSNs, and failing the log permanently.
 *
 * <p>There are two locks. The sync lock is held for the whole of a sync, and the I/O lock is held
 * while entries are written, so other threads can write during a sync. A thread that needs both
 * locks must take the sync lock first. A sync covers the records written before it began. When the
 * sync returns, the LSN of the last such record is published as the durable LSN. Thread-safe.
 *
 * <p>Any exception thrown under a lock is reported as a {@link Fault} before another thread gets
 * the lock. Most methods rely on {@link #locked} for this. Methods on the commit path catch
 * exceptions themselves, because a call to {@code locked} allocates memory. The locks are monitors,
 * which are released even after a stack overflow.
 */
final class LogCore {
  /** Above this many unsynced segments, the log syncs the oldest so that it can close the file. */
  private static final int MAX_UNSYNCED_SEGMENTS = 64;

  private final WalOptions options;
  private final boolean syncsOnWrite;
  private final AppendRing ring;
  private final Progress progress;
  private final GroupDelay delay;
  private final Fault fault;
  private final Object syncLock = new Object();
  private final Object ioLock = new Object();
  private final EntryWriter entries; // guarded by ioLock
  private final LongAdder syncs = new LongAdder();
  private volatile boolean syncing; // written under syncLock

  LogCore(WalOptions options, int blockBytes, SegmentWriter segment, long lastLsn) {
    this.options = options;
    this.syncsOnWrite = options.variant().fileMethod().syncsOnWrite();
    this.ring = new AppendRing(options.bufferBytes(), lastLsn);
    this.progress = new Progress(ring, lastLsn);
    this.delay = new GroupDelay(options, ring, progress);
    this.fault = ring.fault();
    this.entries = new EntryWriter(options, blockBytes, ring, progress, segment);
  }

  WalOptions options() {
    return options;
  }

  AppendRing ring() {
    return ring;
  }

  Progress progress() {
    return progress;
  }

  GroupDelay delay() {
    return delay;
  }

  WalCounters counters(long appends) {
    return entries.counters(appends, syncs.sum());
  }

  long writtenBytes() {
    return entries.writtenBytes();
  }

  /**
   * The segments of the log, oldest first. The caller must prevent truncations while it uses them.
   */
  List<Segment> segments() {
    return entries.segment().segments();
  }

  /** Takes no lock. During a truncation it describes the log before or after it. */
  long originOf(long lsn) {
    return entries.segment().originOf(lsn);
  }

  /** Takes no lock, so commits go on. The caller must prevent truncations meanwhile. */
  boolean releaseSpares() throws IOException {
    return entries.segment().releaseSpares();
  }

  /** Takes no lock, because its holder may be waiting for that segment. */
  boolean changesSegment() {
    return entries.changesSegment();
  }

  StagedGroup newGroup() {
    return entries.newGroup();
  }

  private void locked(Step step) throws IOException {
    synchronized (ioLock) {
      progress.requireWorking();
      try {
        step.run();
      } catch (Throwable e) {
        fault.thrown = e;
        throw progress.failed(e);
      }
    }
  }

  /** Writes records in LSN order, at least one, and returns the bytes taken from the ring. */
  long write(long limitLsn, long capBytes) throws IOException {
    return write(limitLsn, capBytes, Long.MAX_VALUE);
  }

  /** Like {@link #write(long, long)}, but nothing once {@code totalBytes} were written in all. */
  long write(long limitLsn, long capBytes, long totalBytes) throws IOException {
    long bytes;
    boolean tooManyOpen;
    synchronized (ioLock) {
      progress.requireWorking(); // not before: the lock's previous holder may have failed the log
      try {
        long left = totalBytes - writtenBytes();
        bytes = left <= 0 ? 0 : entries.write(limitLsn, Math.min(capBytes, left));
        tooManyOpen = entries.hasUnsyncedSegments(MAX_UNSYNCED_SEGMENTS);
      } catch (Throwable e) {
        fault.thrown = e;
        throw progress.failed(e);
      }
    }
    if (tooManyOpen) {
      closeOldest();
    }
    return bytes;
  }

  /**
   * Closing a file without a sync could lose the report of a failed write-back. The sync is short:
   * by now the kernel has usually written the segment by itself.
   */
  private void closeOldest() throws IOException {
    synchronized (syncLock) {
      locked(() -> {
        while (entries.hasUnsyncedSegments(MAX_UNSYNCED_SEGMENTS)) {
          List<LogFile> files = entries.segment().filesToSync();
          syncInOrder(files.subList(0, 1));
          entries.segment().synced(files.subList(0, 2));
        }
      });
    }
  }

  /** Writes a group's worth of records, or else lets the thread run that still copies the next. */
  void writeSome() throws IOException {
    if (write(Long.MAX_VALUE, options.groupCapBytes()) == 0) {
      Parking.rest();
    }
  }

  void writeTo(long lsn) throws IOException {
    Epoch epoch = progress.epochOf(lsn);
    while (progress.writtenLsn() < lsn) {
      if (epoch.hasLost(lsn)) {
        progress.announce(); // this loop may have written records that came after the cut
        throw Epoch.cutOff(lsn);
      }
      if (write(lsn, Long.MAX_VALUE) == 0) {
        Parking.rest(); // a thread is still copying a record at or below lsn
      }
    }
  }

  /**
   * Moves the next records, if any, to {@code group} and reserves their place in the active
   * segment. The caller must write the group and then call {@link #completed}.
   */
  boolean stage(StagedGroup group) throws IOException {
    synchronized (ioLock) {
      progress.requireWorking();
      try {
        boolean any = ring.hasNext();
        if (any) {
          entries.stage(group, Long.MAX_VALUE, options.groupCapBytes());
        }
        return any;
      } catch (Throwable e) {
        fault.thrown = e;
        throw progress.failed(e);
      }
    }
  }

  /** Called when all staged groups up to {@code lsn} are written; each write is a sync. */
  void completed(long lsn) throws IOException {
    synchronized (ioLock) {
      progress.requireWorking();
      try {
        entries.publish(lsn);
      } catch (Throwable e) {
        fault.thrown = e;
        throw progress.failed(e);
      }
    }
  }

  /** Waits for a write in flight, which counts its bytes before it publishes its LSN. */
  void awaitWrite() throws IOException {
    locked(() -> {});
  }

  /** Syncs what is written when this call begins, unless it is durable; others may write on. */
  void sync() throws IOException {
    synchronized (syncLock) {
      syncLocked(false);
    }
  }

  /** Whether a call of {@link #sync} would first have to wait for another one. */
  boolean isSyncing() {
    return syncing;
  }

  /** Syncs the active segment to make a mark durable, even if every record is durable already. */
  void syncMark() throws IOException {
    synchronized (syncLock) {
      syncLocked(true);
    }
    progress.announce();
  }

  private void syncLocked(boolean marked) throws IOException {
    progress.requireWorking();
    if (syncsOnWrite || !marked && progress.durableLsn() == progress.writtenLsn()) {
      return;
    }
    syncing = true;
    try {
      long target;
      List<LogFile> files;
      synchronized (ioLock) {
        progress.requireWorking();
        target = progress.writtenLsn();
        files = entries.segment().filesToSync();
      }
      syncInOrder(files);
      if (files.size() > 1) {
        locked(() -> entries.segment().synced(files));
      }
      progress.publishDurable(target);
    } catch (Throwable e) {
      fault.thrown = e;
      throw progress.failed(e);
    } finally {
      syncing = false;
    }
  }

  private void syncInOrder(List<LogFile> files) throws IOException {
    for (int i = 0; i < files.size(); i++) { // an iterator would be garbage for each sync
      files.get(i).sync();
      syncs.increment();
    }
  }

  /** The mark is durable after a sync. {@code lsn} matters only for a low-water mark. */
  void mark(EntryType type, long lsn) throws IOException {
    locked(() -> entries.mark(type, lsn));
  }

  void markIfBehind() throws IOException {
    locked(entries::markIfBehind);
  }

  /** Also writes a seal to the segment after the active one; the log must be synced and sealed. */
  void sealNext() throws IOException {
    locked(() -> entries.segment().sealNext(progress.durableLsn()));
  }

  /** Retires the segments wholly below a low-water mark that is durable in the log. */
  void retireBelow(long lsn) throws IOException {
    locked(() -> entries.segment().retireBelow(lsn));
  }

  /**
   * Cuts off everything above {@code lsn}; the record {@code lsn} must be written. The sync of the
   * kept records publishes no watermark, so it acknowledges no record above {@code lsn}.
   */
  void cutAfter(Disk disk, long lsn, long lowWaterLsn) throws IOException {
    cut(
        lsn,
        lsn,
        segment -> {
          syncInOrder(segment.filesToSync());
          return Recovery.cutAfter(disk, options, segment, lsn, lowWaterLsn);
        });
  }

  void skipTo(Disk disk, long lsn) throws IOException {
    cut(0, lsn - 1, segment -> Recovery.skipTo(disk, options, segment, lsn));
  }

  private interface Cut {
    Recovery.Opened of(SegmentWriter segment) throws IOException;
  }

  private void cut(long keptLsn, long lastLsn, Cut cut) throws IOException {
    synchronized (syncLock) {
      locked(() -> {
        entries.continueIn(cut.of(entries.segment()).writer(), lastLsn);
        progress.cutAfter(keptLsn, lastLsn);
        delay.truncated();
      });
    }
    progress.announce();
  }

  /** The log must have ended. No write or sync is in flight when this method returns. */
  void closeFiles() throws IOException {
    synchronized (syncLock) {
      synchronized (ioLock) {
        entries.close();
      }
    }
  }
}
