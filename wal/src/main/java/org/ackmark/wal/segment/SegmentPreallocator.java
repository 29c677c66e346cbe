package org.ackmark.wal.segment;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.thread.Uninterrupted;

/**
 * Preallocates the next log segment, and recycles or deletes old segments, on one background
 * thread.
 *
 * <p>A commit's sync also waits for earlier writes to the device, including the zero-filling of the
 * next segment. Zeros are therefore written in small synced steps, at about 50 MB/s, or faster if
 * needed to stay ahead of the log. If the log writes more than about 100 MB/s, writing zeros would
 * take bandwidth away from commits. In that case the device is instructed to zero the disk blocks
 * itself or, if it can't, the blocks are allocated without being zeroed. The same shortcut is used
 * if the log needs a segment before its zero-filling has finished.
 *
 * <p>If there are fewer spare segment files than configured, the thread creates more. It also fills
 * these files in small steps, but only while the log is idle.
 *
 * <p>If the disk is full, the thread keeps retrying. The error is reported only if the disk is
 * still full when the log needs the next segment. Any other failure is not retried, and is thrown
 * when the log requests its next segment. Used by one thread at a time: the holder of the log's I/O
 * lock.
 */
final class SegmentPreallocator implements Closeable {
  private static final int READ_BYTES = 32 << 10;
  private static final long RETRY_NS = 100_000_000;
  private static final long FIRST_PAUSE_NS = 20_000_000;
  private static final long MAX_PAUSE_NS = 4_000_000; // between steps
  private static final long MIN_PAUSE_NS = 1_300_000;
  private static final long WRITER_PAUSE_NS = 2_000_000;

  /**
   * On a slow device a pause is so many times as long as its step, to leave the most to commits.
   */
  private static final int PAUSE_PER_STEP = 2;

  private final SegmentFiles files;
  private final ScheduledThreadPoolExecutor background =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform()
              .daemon()
              .name("ackmark-segments")
              .inheritInheritableThreadLocals(false)
              .factory());
  private volatile SegmentHeader wanted; // the header of the next segment, unless ready
  private volatile Segment ready; // written under this, which is held while a segment is made
  private volatile long pauseNs = MAX_PAUSE_NS;
  private volatile Throwable failure; // the first one; written in the background
  private volatile boolean busy; // the log has written since the background last checked
  private boolean replenishing; // used in the background
  private Future<?> shrinking = CompletableFuture.completedFuture(null); // likewise

  SegmentPreallocator(SegmentFiles files) {
    this.files = files;
    background.setExecuteExistingDelayedTasksAfterShutdownPolicy(false); // else closing waits
    background.execute(() -> {}); // starts the thread, or fails here, where nothing waits for it
  }

  /** Returns at once; the segment is made in the background. */
  void prepare(SegmentHeader header) {
    wanted = header;
    fillAfter(FIRST_PAUSE_NS, header);
    if (files.makesSpares()) {
      background.execute(() -> attempt(this::beginReplenishing));
    }
  }

  /** Notes that the log is not idle. */
  void written() {
    if (!busy) {
      busy = true;
    }
  }

  private void beginReplenishing() {
    if (!replenishing) {
      replenishAfter(FIRST_PAUSE_NS);
    }
  }

  private void replenishAfter(long ns) {
    replenishing = true;
    var _ = background.schedule(() -> attempt(this::replenish), ns, TimeUnit.NANOSECONDS);
  }

  // After a failure it is begun again with the next segment.
  private void replenish() throws IOException {
    replenishing = false;
    if (busy || wanted != null) { // the next segment comes first, and takes a spare
      busy = false;
      replenishAfter(FIRST_PAUSE_NS);
    } else if (files.lacksSpares()) {
      long startNs = System.nanoTime();
      try {
        files.spareMaker.step();
      } catch (NoSuchFileException e) {
        // somebody has deleted the unfinished spare, and the next step begins another
      }
      replenishAfter(Math.max(MIN_PAUSE_NS, System.nanoTime() - startNs));
    }
  }

  /** Reports how long the log took for its last segment. Call it after {@link #prepare}. */
  void lastFilledIn(long ns) {
    long steps = Math.ceilDiv(files.segmentBytes(), SegmentFiles.STEP_BYTES);
    long neededPauseNs = ns / 2 / steps;
    pauseNs = Math.clamp(neededPauseNs, MIN_PAUSE_NS, MAX_PAUSE_NS);
    if (neededPauseNs < MIN_PAUSE_NS) {
      // Not at once: the group that changes segments is the slowest, because it syncs both.
      finishAfter(Math.min(ns / 4, FIRST_PAUSE_NS / 2));
    }
  }

  private void fillAfter(long ns, SegmentHeader header) {
    var _ = background.schedule(() -> attempt(() -> fill(header)), ns, TimeUnit.NANOSECONDS);
  }

  /** Makes the next segment without filling the rest, because the log needs it soon. */
  void hurry() {
    finishAfter(0);
  }

  /** Blocks briefly while the next segment is missing, so that no write waits for all of it. */
  void pauseIfLate() {
    if (ready == null) {
      LockSupport.parkNanos(WRITER_PAUSE_NS);
    }
  }

  private void finishAfter(long ns) {
    SegmentHeader header = wanted; // when this runs, another one may be wanted
    var _ = background.schedule(() -> attempt(() -> finish(header)), ns, TimeUnit.NANOSECONDS);
  }

  private void finish(SegmentHeader header) throws IOException {
    LogFile cached;
    synchronized (this) {
      if (header == null || !header.equals(wanted)) {
        return;
      }
      boolean worthCaching = files.nextMayBeEvicted() || files.extendAtOnce(header);
      ready = files.make(header, 0);
      wanted = null;
      if (!worthCaching) {
        return;
      }
      cached = files.disk.open(ready.name(), FileMethod.FDATASYNC);
    }
    try (cached) {
      cacheWhileReady(cached);
    } catch (IOException e) {
      // nobody needs these bytes, and a device that has failed also fails the writes
    }
  }

  /**
   * Brings a segment into the page cache, so that commits need not allocate its pages. Reading
   * ahead also makes larger pages than their writes would, and these are faster for as long as the
   * segment is recycled. Only an evicted spare takes I/O.
   */
  private void cacheWhileReady(LogFile file) throws IOException {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment chunk = arena.allocate(READ_BYTES);
      for (long at = 0; at < files.segmentBytes() && ready != null; at += READ_BYTES) {
        file.read(chunk, 0, READ_BYTES, at);
        Thread.yield(); // else the end of a commit's write may wait for this processor
      }
    }
  }

  private synchronized void fill(SegmentHeader header) throws IOException {
    if (!header.equals(wanted)) {
      return; // it was taken or given up meanwhile
    }
    long startNs = System.nanoTime();
    if (files.fill(header)) {
      fillAfter(Math.max(pauseNs, PAUSE_PER_STEP * (System.nanoTime() - startNs)), header);
    } else if (files.isMapped() && files.nextMayBeEvicted()) {
      finishAfter(0); // however slow the log is: a store to an absent page waits for the device
    } else {
      ready = files.make(header, 0);
      wanted = null;
    }
  }

  /** Removes segments from the log in the background. Recovery must not need them any more. */
  void retire(List<Segment> segments) {
    if (!segments.isEmpty()) {
      background.execute(() -> attempt(files.surplus::deleteAll)); // the steps did not keep up
      segments.forEach(old -> background.execute(() -> attempt(() -> files.retire(old, true))));
      background.execute(() -> attempt(this::shrinkSurplus));
    }
  }

  private void shrinkSurplus() throws IOException {
    shrinking.cancel(false); // one series of steps is enough
    long startNs = System.nanoTime();
    if (files.surplus.shrink()) {
      long restNs = PAUSE_PER_STEP * (System.nanoTime() - startNs);
      shrinking =
          background.schedule(() -> attempt(this::shrinkSurplus), restNs, TimeUnit.NANOSECONDS);
    }
  }

  private interface Step {
    void run() throws IOException;
  }

  private void attempt(Step step) {
    try {
      step.run();
    } catch (NoSpaceException e) {
      attempt(files.spareMaker::abandon);
      SegmentHeader header = wanted;
      if (header != null) {
        fillAfter(RETRY_NS, header);
      }
    } catch (RejectedExecutionException e) {
      // the log is closing, so no further step is needed
    } catch (Throwable e) { // the caller that takes a segment must learn of it
      failure = failure == null ? e : failure;
    }
  }

  /** Returns the segment last requested; makes it now if it is not ready or too small. */
  Segment take(long entryBytes) throws IOException {
    if (ready == null || entryBytes > files.roomBytes()) {
      awaitBackground(); // on a full disk it needs the space of those that are about to be retired
    }
    synchronized (this) {
      requireWorking();
      SegmentHeader header = wanted;
      Segment prepared = cancel();
      if (prepared == null) {
        return files.makeAtOnce(header, entryBytes);
      }
      if (entryBytes <= files.roomBytes()) {
        return prepared;
      }
      files.retire(prepared); // a larger segment gets its space, and the next number
      return files.makeAtOnce(prepared.header().withNumber(prepared.number() + 1), entryBytes);
    }
  }

  // Not by a CompletableFuture: a worker of a ForkJoinPool that waits for one runs other tasks of
  // its pool meanwhile, and those would enter the log in the middle of a change of segments.
  void awaitBackground() {
    CountDownLatch reached = new CountDownLatch(1);
    try {
      background.execute(reached::countDown);
    } catch (RejectedExecutionException e) {
      return; // closed by a truncation that then failed
    }
    Uninterrupted.run(() -> reached.await());
  }

  /**
   * Gives up the prepared segment, because a truncation ends its epoch; null when there is none.
   */
  synchronized Segment cancel() {
    wanted = null;
    Segment prepared = ready;
    ready = null;
    return prepared;
  }

  /** The last segment of a log that is being closed: the prepared one, or one made now. */
  synchronized Segment takeLast() throws IOException {
    requireWorking();
    SegmentHeader header = wanted;
    Segment prepared = cancel();
    return prepared == null ? files.makeLast(header) : prepared;
  }

  private void requireWorking() throws IOException {
    if (failure != null) {
      throw failure instanceof IOException e
          ? e
          : new IOException(
              "could not create, recycle or delete a log segment: " + failure, failure);
    }
  }

  /** Like {@link #close}, but throws a failure of the background, also one of its last steps. */
  void finish() throws IOException {
    close();
    requireWorking();
  }

  /** Returns when all retired segments are removed. */
  @Override
  public void close() {
    cancel();
    background.shutdown();
    Uninterrupted.run(() -> background.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS));
    attempt(files.surplus::deleteAll);
  }
}
