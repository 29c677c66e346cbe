package org.ackmark.bench.crash.power;

import org.ackmark.bench.crash.killed.VictimRunner.Load;
import org.ackmark.bench.crash.lab.NumberedRecord;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.LossBound;
import org.ackmark.results.model.ThreadKind;

/** The runs in which the loads of the benchmarks drive a bare log, in the order of a test. */
enum RunKind {
  /** All ways to wait, at once. It comes first, so that the shortest test has them. */
  MIXED(null, 64, 1 << 10, 1 << 10, 700),

  /**
   * The load of the profile {@code gate}. No waiting thread causes a sync that would hide a flaw.
   */
  CALLBACKS(ThreadKind.CALLBACKS, 64, 700),

  /** A few threads, whose process is killed and restarted before the power fails. */
  RESTARTED(ThreadKind.PLATFORM, 8, NumberedRecord.MIN_BYTES, SmallLog.LARGE_BYTES, 200),

  /** Is also crashed between the calls of its recovery. */
  CALLBACKS_OF_ALL_SIZES(ThreadKind.CALLBACKS, 16, 150),
  MANY_THREADS(ThreadKind.VIRTUAL, 256, 128, 128, 1500),

  /** Begins with a clean restart, of which a log may keep a mark. */
  EVENT_LOOP(ThreadKind.EVENT_LOOP, 256, 1500),
  LONE_WRITER(ThreadKind.PLATFORM, 1, 1 << 10, 1 << 10, 350),

  /**
   * More threads than processors, with records so large that some are preempted within an append.
   */
  PREEMPTED(ThreadKind.PLATFORM, 64, 16 << 10, 16 << 10, 1200),

  /**
   * Also the largest records of any shipped profile, which a log may refuse. No later record is in
   * flight then.
   */
  BETWEEN_CALLS(ThreadKind.PLATFORM, 1, 16 << 10, 256 << 10, 40),

  SLOW_FLUSH(null, 8, 1 << 10, 1 << 10, 60),
  /** Only for a log that removes old records. */
  REMOVING(null, 16, 1 << 10, 16 << 10, 700),
  /** Only for a log with a limit in time. The other runs end before it could exceed that. */
  BEYOND_WINDOW(ThreadKind.PLATFORM, 1, 128, 128, 300),

  /** About 200 MiB, for three rolls of 64 MiB. Only a log that has shown too few rolls needs it. */
  LONG(null, 32, 8 << 10, SmallLog.LARGE_BYTES, 8700),

  /** Continues after a crash at the first roll of the long run. */
  AFTER_ROLL(ThreadKind.CALLBACKS, 8, 60);

  private static final long PACE_NS = 250_000;
  private static final int FEW_WRITERS = 8;
  private static final int WINDOWS = 3;
  private static final int MAX_SURPLUS = 600;

  private final ThreadKind threads;
  private final int writers;
  private final int minBytes;
  private final int maxBytes;
  private final int records;

  RunKind(ThreadKind threads, int writers, int minBytes, int maxBytes, int records) {
    this.threads = threads;
    this.writers = writers;
    this.minBytes = minBytes;
    this.maxBytes = maxBytes;
    this.records = records;
  }

  /** Creates a kind that continues the previous run after a power loss, with the same sizes. */
  RunKind(ThreadKind threads, int writers, int records) {
    this(threads, writers, 0, 0, records);
  }

  boolean appliesTo(TestedLog log) {
    LossBound allowed = log.spec().mayLose(CrashClass.POWER);
    return switch (this) {
      case SLOW_FLUSH -> allowed.isNothing();
      // A log that may lose its newest records could keep too few for the check.
      case REMOVING -> allowed.isNothing() && log.removesRecords();
      case BEYOND_WINDOW -> allowed.isLimited() && !allowed.isNothing();
      default -> true;
    };
  }

  boolean continues() {
    return minBytes == 0;
  }

  RecordScript script(long seed) {
    RecordScript script =
        continues() ? MIXED.script(seed) : RecordScript.ofNumbered(seed, minBytes, maxBytes);
    return this == REMOVING ? script.removing() : script;
  }

  /**
   * A log that doesn't wait for the device is paced, or it could write all before its first sync.
   * Many writers are paced less, because a listener that waits delays the reports of all others.
   */
  Load load(LossBound allowed) {
    return load(allowed, records);
  }

  /** Returns the same load with another number of records. */
  Load load(LossBound allowed, int records) {
    long paceNs =
        this == BEYOND_WINDOW
            ? WINDOWS * allowed.ns() / records
            : allowed.isNothing() ? 0 : PACE_NS * FEW_WRITERS / Math.max(FEW_WRITERS, writers);
    return new Load(
        records,
        this == RESTARTED ? 2 : 1,
        writers,
        0,
        paceNs,
        threads,
        Math.min(records, MAX_SURPLUS),
        this == EVENT_LOOP);
  }

  Surroundings surroundings(FileSystemType type) {
    return switch (this) {
      case CALLBACKS_OF_ALL_SIZES ->
          new SyncsBetweenCalls(type, /* mayFail= */ false, acked -> acked == 0);
      case BETWEEN_CALLS -> new SyncsBetweenCalls(type, /* mayFail= */ true, _ -> true);
      case SLOW_FLUSH -> new Surroundings.SlowFlush(records / 3);
      case LONG ->
          new SyncsBetweenCalls(
              type, /* mayFail= */ true, acked -> acked * 4 / records == 2); // has the second roll
      default -> Surroundings.QUIET;
    };
  }
}
