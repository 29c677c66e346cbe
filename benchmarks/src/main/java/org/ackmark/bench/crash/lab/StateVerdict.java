package org.ackmark.bench.crash.lab;

import org.ackmark.results.crash.CrashClass;
import org.ackmark.results.crash.CrashedLog;

/**
 * The result of a recovery, compared with what had been acknowledged before the crash. When a
 * user's program is tested instead of a log, each of its operations counts as one record.
 * Immutable.
 *
 * @param ackedLsn last record acknowledged before the crash
 * @param loss the acknowledged records that are missing
 * @param oldestLost the acknowledgement of the oldest operation that a user's program lost; null if
 *     a log was tested, or if no operation is known to be lost
 */
public record StateVerdict(
    RecoveryFinding found, long ackedLsn, LostRecords loss, Acknowledgement oldestLost) {
  /**
   * The acknowledged records that a crash destroyed.
   *
   * @param windowNs time from the oldest lost acknowledgement to the newest
   * @param ageNs time from the oldest lost acknowledgement to the crash
   */
  public record LostRecords(long records, long bytes, long windowNs, long ageNs) {
    public static final LostRecords NONE = new LostRecords(0, 0, 0, 0);
  }

  /** Creates a verdict that names no acknowledgement. */
  public StateVerdict(RecoveryFinding found, long ackedLsn, LostRecords loss) {
    this(found, ackedLsn, loss, null);
  }

  /** Creates a verdict that counts no loss, as for a log with a fault. */
  public StateVerdict(RecoveryFinding found, long ackedLsn) {
    this(found, ackedLsn, LostRecords.NONE);
  }

  /** Returns a copy whose loss window excludes a delay that the machine caused, not the log. */
  public StateVerdict withoutDelay(long delayNs) {
    long windowNs = Math.max(0, loss.windowNs - delayNs);
    return new StateVerdict(
        found,
        ackedLsn,
        new LostRecords(loss.records, loss.bytes, windowNs, loss.ageNs),
        oldestLost);
  }

  /** Returns whether the log has no fault and holds every acknowledged record. */
  public boolean isIntact() {
    return found.valid() && loss.records == 0;
  }

  /**
   * Returns whether the log has a fault, or lost more than it guarantees for this kind of crash.
   */
  public boolean breaks(CrashedLog log, CrashClass crash) {
    return !found.valid() || !log.mayLose(crash).allows(loss.records, loss.windowNs, loss.bytes);
  }

  /** Describes the fault or the loss. */
  public String text() {
    return found.detail().isEmpty()
        ? "%s acknowledged records are missing after lsn=%s".formatted(loss.records, found.lsn())
        : found.detail();
  }
}
