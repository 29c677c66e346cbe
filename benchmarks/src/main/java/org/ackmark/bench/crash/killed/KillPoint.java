package org.ackmark.bench.crash.killed;

import static org.ackmark.bench.crash.killed.KillPoint.Moment.AFTER;
import static org.ackmark.bench.crash.killed.KillPoint.Moment.BEFORE;
import static org.ackmark.bench.crash.killed.KillPoint.Moment.HALFWAY;

import java.util.List;
import java.util.SplittableRandom;
import org.ackmark.bench.input.Label;
import org.ackmark.wal.sim.Operation;

/**
 * The points at which a crash test kills a log's process: before, during or after a specific file
 * operation. Files are identified by name prefix: {@code new-} for a segment being prepared, {@code
 * segment-} for a segment in use, and {@code spare-} for a segment awaiting reuse.
 */
enum KillPoint implements Label {
  /** A segment in preparation exists and is empty. */
  AFTER_CREATE(AFTER, Operation.Kind.CREATE, "new-", 1),
  /** A segment in preparation has only a part of its zeros or of its header. */
  MID_PREPARATION(HALFWAY, Operation.Kind.WRITE, "new-", 4),
  /** A segment is complete, but still has its name from the preparation. */
  BEFORE_RENAME(BEFORE, Operation.Kind.RENAME, "new-", 2),
  /** A segment has its final name, which is not durable yet. */
  AFTER_RENAME(AFTER, Operation.Kind.RENAME, "new-", 2),
  /** The log continues in the next segment, which has no record yet. */
  MID_ROLL(AFTER, Operation.Kind.OPEN, "segment-", 4),
  /** A part of a group of records is written. */
  MID_WRITE(HALFWAY, Operation.Kind.WRITE, "segment-", 20),
  /** Records are written, but not synced and usually not acknowledged. */
  AFTER_WRITE(AFTER, Operation.Kind.WRITE, "segment-", 20),
  /** Records are synced, but not acknowledged. */
  AFTER_SYNC(AFTER, Operation.Kind.SYNC, "segment-", 16),
  /** A part of a snapshot is written. */
  MID_SNAPSHOT(HALFWAY, Operation.Kind.WRITE, "snapshot-", 2),
  /** A snapshot is complete and synced, but still has its temporary name. */
  BEFORE_SNAPSHOT_RENAME(BEFORE, Operation.Kind.RENAME, "snapshot-", 2),
  /** A snapshot has its final name, but the log still starts before it. */
  BEFORE_LOW_WATER_MARK(AFTER, Operation.Kind.RENAME, "snapshot-", 2),
  /** The log starts after the snapshot, but a segment before it still exists. */
  BEFORE_RECYCLING(BEFORE, Operation.Kind.RENAME, "segment-", 4),
  /** An older snapshot is no longer needed, but still exists. */
  BEFORE_DELETE(BEFORE, Operation.Kind.DELETE, "snapshot-", 1),
  /** The log is recovering. This matches any operation on any file, including reads. */
  MID_RECOVERY(BEFORE, null, "", 30);

  enum Moment {
    BEFORE,
    HALFWAY,
    AFTER
  }

  private final Moment moment;
  private final Operation.Kind kind;
  private final String namePrefix;

  /** How many times a small log reaches this point within 100 ms, if it ever does. */
  final int visits;

  KillPoint(Moment moment, Operation.Kind kind, String namePrefix, int visits) {
    this.moment = moment;
    this.kind = kind;
    this.namePrefix = namePrefix;
    this.visits = visits;
  }

  /**
   * The place where a victim stops and waits to be killed: the nth visit to a point, counted from
   * 1.
   */
  record Trap(KillPoint point, int nth) {
    Trap {
      if (nth < 1) {
        throw new IllegalArgumentException("nth=" + nth);
      }
    }

    /** Returns a random point, with a visit that a log can reach in a short time. */
    static Trap any(SplittableRandom random) {
      List<KillPoint> points = List.of(values());
      KillPoint point = points.get(random.nextInt(points.size()));
      return new Trap(point, 1 + random.nextInt(point.visits));
    }

    @Override
    public String toString() {
      return point.label() + ", visit " + nth;
    }
  }

  /**
   * Returns whether an operation is at this point. {@code recovering} is true until the log was
   * opened and read.
   */
  boolean isAt(Moment now, Operation.Kind operation, String name, boolean recovering) {
    return now == moment
        && (kind == null || kind == operation)
        && name.startsWith(namePrefix)
        && recovering == (this == MID_RECOVERY);
  }
}
