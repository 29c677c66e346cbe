package org.ackmark.bench.measure;

import org.ackmark.bench.subject.MeasuredLog;
import org.ackmark.bench.subject.OpenedLog;
import org.ackmark.wal.Wal;

/** Creates targets without a trial. */
public final class TestTargets {
  private TestTargets() {}

  /** Returns an assignment of puts into a small store on that log. */
  public static Assignment puts(MeasuredLog log, int writers) {
    return Assignment.ofCommits(log, writers).withKeys(StoreKeys.ofLoad(log.recordBytes()).count());
  }

  /** Returns a target for a log that the caller has opened, and that is never cleaned. */
  public static Target of(Assignment assignment, Wal log) {
    return new Target(assignment, Shard.ONLY, new OpenedLog(log, null, null, log::counters), null);
  }
}
