package org.ackmark.wal.commit;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.ReentrantLock;
import org.ackmark.wal.WalCounters;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.EntryType;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.segment.Recovery;
import org.ackmark.wal.segment.Segment;
import org.ackmark.wal.segment.SegmentWriter;

/**
 * The operations that every policy uses: write appended records, sync written ones, move the
 * watermarks, and fail for good.
 *
 * <p>There are two locks, taken in this order: the sync lock, held during a whole sync, and the I/O
 * lock, held while entries are written. So other threads can write during a sync. A sync covers
 * what was written before it began, and publishes that LSN after it has returned. Thread-safe.
 *
 * <p>What fails under the I/O lock fails the log before another thread gets the lock. The methods
 * that run for each group do this themselves, because calling {@link #locked} allocates.
 */
final class LogCore {
  private final WalOptions options;
  private final boolean syncsOnWrite;
  private final AppendRing ring;
  private final Progress progress;
  private final ReentrantLock syncLock = new ReentrantLock();
  private final ReentrantLock ioLock = new ReentrantLock();
  private final EntryWriter entries; // guarded by ioLock
  private final LongAdder syncs = new LongAdder();

  LogCore(WalOptions options, int blockBytes, SegmentWriter segment, long lastLsn) {
    this.options = options;
    this.syncsOnWrite = options.variant().fileMethod().syncsOnWrite();
    this.ring = new AppendRing(options.bufferBytes(), lastLsn);
    this.progress = new Progress(ring, lastLsn);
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

  WalCounters counters(long appends) {
    return entries.counters(appends, syncs.sum());
  }

  long writtenBytes() {
    return entries.writtenBytes();
  }

  /** The segments of the log, oldest first. The caller must prevent cuts while it uses them. */
  List<Segment> segments() {
    return entries.segment().segments();
  }

  StagedGroup newGroup() {
    return entries.newGroup();
  }

  private interface Step {
    void run() throws IOException;
  }

  private void locked(Step step) throws IOException {
    ioLock.lock();
    try {
      progress.requireWorking();
      step.run();
    } catch (IOException | RuntimeException | Error e) {
      throw progress.failed(e);
    } finally {
      ioLock.unlock();
    }
  }

  /** Writes records in LSN order, at least one, and returns the bytes taken from the ring. */
  long write(long limitLsn, long capBytes) throws IOException {
    return write(limitLsn, capBytes, Long.MAX_VALUE);
  }

  /** Like {@link #write(long, long)}, but nothing once {@code totalBytes} were written in all. */
  long write(long limitLsn, long capBytes, long totalBytes) throws IOException {
    ioLock.lock();
    try {
      progress.requireWorking(); // not before: the lock's previous holder may have failed the log
      long left = totalBytes - writtenBytes();
      long bytes = left <= 0 ? 0 : entries.write(limitLsn, Math.min(capBytes, left));
      if (bytes > 0 && syncsOnWrite) {
        publishSyncedWrites(progress.writtenLsn());
      }
      return bytes;
    } catch (IOException | RuntimeException | Error e) {
      throw progress.failed(e);
    } finally {
      ioLock.unlock();
    }
  }

  void writeTo(long lsn) throws IOException {
    Epoch epoch = progress.epochOf(lsn);
    while (progress.writtenLsn() < lsn) {
      epoch.requireKept(lsn);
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
    ioLock.lock();
    try {
      progress.requireWorking();
      boolean any = ring.hasNext();
      if (any) {
        entries.stage(group, Long.MAX_VALUE, options.groupCapBytes());
      }
      return any;
    } catch (IOException | RuntimeException | Error e) {
      throw progress.failed(e);
    } finally {
      ioLock.unlock();
    }
  }

  /** Called when all staged groups up to {@code lsn} are written; each write is a sync. */
  void completed(long lsn) throws IOException {
    ioLock.lock();
    try {
      progress.requireWorking();
      progress.written(lsn);
      publishSyncedWrites(lsn);
    } catch (IOException | RuntimeException | Error e) {
      throw progress.failed(e);
    } finally {
      ioLock.unlock();
    }
  }

  private void publishSyncedWrites(long lsn) throws IOException {
    progress.publishDurable(lsn);
    SegmentWriter segment = entries.segment();
    if (segment.rolledUnsynced() && segment.rolledBefore(lsn)) {
      segment.synced(segment.filesToSync());
    }
  }

  /** Waits for a write under way, which counts its bytes before it publishes its LSN. */
  void awaitWrite() throws IOException {
    locked(() -> {});
  }

  /** Syncs what is written when this call begins, unless it is durable; others may write on. */
  void sync() throws IOException {
    syncLock.lock();
    try {
      syncLocked(false);
    } finally {
      syncLock.unlock();
    }
  }

  /** Syncs unless {@code lsn} has become durable while this thread waited for the lock. */
  void syncTo(long lsn) throws IOException, InterruptedException {
    syncLock.lockInterruptibly();
    try {
      if (progress.durableLsn() < lsn) {
        syncLocked(false);
      }
    } finally {
      syncLock.unlock();
    }
  }

  /** Syncs the active segment to make a mark durable, even if every record is durable already. */
  void syncMark() throws IOException {
    syncLock.lock();
    try {
      syncLocked(true);
    } finally {
      syncLock.unlock();
    }
    progress.announce();
  }

  private void syncLocked(boolean marked) throws IOException {
    progress.requireWorking();
    if (syncsOnWrite || !marked && progress.durableLsn() == progress.writtenLsn()) {
      return;
    }
    try {
      long target;
      List<LogFile> files;
      ioLock.lock();
      try {
        target = progress.writtenLsn();
        files = entries.segment().filesToSync();
      } finally {
        ioLock.unlock();
      }
      syncInOrder(files);
      if (files.size() > 1) {
        locked(() -> entries.segment().synced(files));
      }
      progress.publishDurable(target);
    } catch (IOException | RuntimeException | Error e) {
      throw progress.failed(e);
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
    syncLock.lock();
    try {
      locked(() -> {
        entries.continueIn(cut.of(entries.segment()).writer(), lastLsn);
        progress.cutAfter(keptLsn, lastLsn);
      });
    } finally {
      syncLock.unlock();
    }
    progress.announce();
  }

  void closeFiles() throws IOException {
    syncLock.lock();
    ioLock.lock();
    try {
      entries.segment().close();
    } finally {
      ioLock.unlock();
      syncLock.unlock();
    }
  }
}
