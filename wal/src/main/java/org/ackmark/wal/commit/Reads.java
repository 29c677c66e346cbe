package org.ackmark.wal.commit;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.ackmark.wal.Level;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.WalClosedException;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.segment.LogReader;

/** Replays or tails a log, concurrently with appends and truncations. Thread-safe. */
final class Reads {
  /**
   * After so many records a follower that is behind checks for an interrupt, and frees segments.
   */
  private static final int FOLLOWED_AT_ONCE = 256;

  /** Reads the segments that the log has in one epoch. */
  private record Reader(LogReader segments, Epoch epoch) {}

  private final LogCore core;
  private final Progress progress;
  private final Replays replays;
  private final Truncations truncations;

  /** All readers share its pool of memory. Null once the log is closed. */
  private volatile LogReader first;

  /** Kept for its position, which makes a short replay cheap if it continues the last one. */
  private final AtomicReference<Reader> spare = new AtomicReference<>();

  Reads(Disk disk, LogCore core, Replays replays, Truncations truncations) {
    this.first = new LogReader(disk, List.of());
    this.core = core;
    this.progress = core.progress();
    this.replays = replays;
    this.truncations = truncations;
  }

  long replay(long fromLsn, long toLsn, RecordVisitor visitor) throws IOException {
    progress.completions().requireMayWait("replay");
    progress.requireOpen();
    return keeping(
        fromLsn,
        () -> {
          progress.requireOpen();
          requireFrom(fromLsn);
          Reader own = takeSpare();
          long lastLsn =
              own.segments.replay(fromLsn, Math.min(toLsn, progress.acknowledgedLsn()), visitor);
          spare.set(own);
          return lastLsn;
        });
  }

  private void requireFrom(long fromLsn) {
    if (fromLsn < truncations.firstLsn()) {
      throw new IllegalArgumentException(
          "fromLsn="
              + fromLsn
              + " firstLsn="
              + truncations.firstLsn()
              + ": earlier records have been deleted");
    }
  }

  private long keeping(long fromLsn, Replays.Reading reading) throws IOException {
    try {
      return replays.run(fromLsn, reading);
    } finally {
      truncations.replayEnded();
    }
  }

  private Reader takeSpare() {
    return current(spare.getAndSet(null));
  }

  /**
   * Returns {@code old} unless it is null or the log was truncated since; no truncation may be
   * running.
   */
  private Reader current(Reader old) {
    Epoch epoch = progress.epoch();
    return old != null && old.epoch == epoch
        ? old
        : new Reader(first.sibling(core.segments()), epoch);
  }

  /** Releases the readers' memory; no replay may run any more. */
  void free() {
    first = null;
    spare.set(null);
  }

  long follow(long fromLsn, Level level, RecordVisitor visitor)
      throws IOException, InterruptedException {
    if (level == Level.RECEIVED) {
      throw new IllegalArgumentException(
          "level=" + level + ": the log can be followed only at level WRITTEN or SYNCED");
    }
    progress.completions().requireMayWait("follow");
    replays.requireOutside("follow");
    progress.requireOpen();
    Follower follower = new Follower(fromLsn, level, visitor);
    try {
      while (!Thread.interrupted()) {
        boolean working = progress.isWorking(); // first: what it has reached by then is visited
        if (keeping(follower.visitedLsn + 1, follower) >= progress.lsnAt(level) && !working) {
          progress.requireWorking();
        }
        progress.awaitPassively(follower.visitedLsn + 1, follower.epoch, level);
      }
    } catch (WalClosedException e) { // also of a visitor that has called this log
      if (!progress.isClosing()) {
        throw e;
      }
      return follower.visitedLsn;
    }
    throw new InterruptedException();
  }

  /** Visits what has reached its level since it last ran. */
  private final class Follower implements Replays.Reading {
    private final Level level;
    private final RecordVisitor visitor;
    private Epoch epoch = progress.epoch(); // in which the visited record was last known to exist
    private long visitedLsn;
    private Reader own;

    Follower(long fromLsn, Level level, RecordVisitor visitor) {
      requireFrom(fromLsn);
      if (fromLsn > progress.appendedLsn() + 1) {
        throw new IllegalArgumentException(
            "fromLsn=" + fromLsn + " appendedLsn=" + progress.appendedLsn());
      }
      this.level = level;
      this.visitor = visitor;
      this.visitedLsn = fromLsn - 1;
    }

    @Override
    public long run() throws IOException {
      progress.requireOpen();
      epoch.requireKept(visitedLsn);
      epoch = progress.epoch();
      if (visitedLsn + 1 < truncations.firstLsn()) {
        throw new IOException(
            "lsn=%s was removed from the log before it was read, firstLsn=%s"
                .formatted(visitedLsn + 1, truncations.firstLsn()));
      }
      own = current(own);
      long toLsn = Math.min(progress.lsnAt(level), visitedLsn + FOLLOWED_AT_ONCE);
      return own.segments.replay(visitedLsn + 1, toLsn, this::visit);
    }

    private void visit(long lsn, ByteBuffer record) throws IOException {
      progress.requireOpen();
      visitor.visit(lsn, record);
      visitedLsn = lsn;
    }
  }
}
