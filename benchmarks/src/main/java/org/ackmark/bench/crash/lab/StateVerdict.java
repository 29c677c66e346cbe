package org.ackmark.bench.crash.lab;

import org.ackmark.results.judge.crash.CrashClass;
import org.ackmark.results.judge.crash.CrashedLog;
import org.ackmark.results.judge.crash.LossBound;

/**
 * The result of a recovery, compared with what had been acknowledged before the crash. When a
 * user's program is tested instead of a log, each of its operations counts as one record.
 * Immutable.
 *
 * @param ackedLsn last record acknowledged before the crash
 * @param loss the acknowledged records that are missing
 * @param oldestLost the acknowledgement of the oldest operation or record that was lost; null if
 *     none is known to be lost
 * @param uncertainty how far delays may have changed the time span of the loss
 */
public record StateVerdict(
    RecoveryFinding found,
    long ackedLsn,
    LostRecords loss,
    Acknowledgement oldestLost,
    Uncertainty uncertainty) {
  /**
   * The acknowledged records that a crash destroyed.
   *
   * @param windowNs time from the oldest lost acknowledgement to the newest
   * @param ageNs time from the oldest lost acknowledgement to the crash
   */
  public record LostRecords(long records, long bytes, long windowNs, long ageNs) {
    public static final LostRecords NONE = new LostRecords(0, 0, 0, 0);
  }

  /**
   * The possible effect of {@link Delays} on the measured time span of a loss.
   *
   * @param addedNs how much shorter it may have been without them
   * @param hiddenNs how much longer it may really have been
   */
  public record Uncertainty(long addedNs, long hiddenNs) {
    static final Uncertainty NONE = new Uncertainty(0, 0);
  }

  /** Creates a verdict that no delay has affected. */
  public StateVerdict(
      RecoveryFinding found, long ackedLsn, LostRecords loss, Acknowledgement oldestLost) {
    this(found, ackedLsn, loss, oldestLost, Uncertainty.NONE);
  }

  /** Creates a verdict that names no acknowledgement. */
  public StateVerdict(RecoveryFinding found, long ackedLsn, LostRecords loss) {
    this(found, ackedLsn, loss, null);
  }

  /** Creates a verdict that counts no loss, as for a log with a fault. */
  public StateVerdict(RecoveryFinding found, long ackedLsn) {
    this(found, ackedLsn, LostRecords.NONE);
  }

  public StateVerdict with(Uncertainty other) {
    return new StateVerdict(found, ackedLsn, loss, oldestLost, other);
  }

  /** Returns a copy with another {@link #text}. */
  public StateVerdict saying(String text) {
    return new StateVerdict(found.withDetail(text), ackedLsn, loss, oldestLost, uncertainty);
  }

  /** Returns whether the log has no fault and holds every acknowledged record. */
  public boolean isIntact() {
    return found.valid() && loss.records == 0;
  }

  /**
   * Returns whether the log has a fault, or lost more than it guarantees for this kind of crash,
   * even without the delays that overlap the loss.
   */
  public boolean breaks(CrashedLog log, CrashClass crash) {
    long certainNs = Math.max(0, loss.windowNs - uncertainty.addedNs);
    return !found.valid() || !log.mayLose(crash).allows(loss.records, certainNs, loss.bytes);
  }

  /** Returns whether it depends on a delay if the loss is within the time that the log allows. */
  public boolean isUndecided(CrashedLog log, CrashClass crash) {
    LossBound allowed = log.mayLose(crash);
    return !allowed.isNothing()
        && !breaks(log, crash)
        && loss.windowNs + uncertainty.hiddenNs > allowed.ns();
  }

  /** Returns the record of a log that a repeated recovery must find. */
  public long neededLsn() {
    return oldestLost != null && found.holds(ackedLsn) ? Long.parseLong(oldestLost.id()) : ackedLsn;
  }

  /** Describes the fault or the loss. */
  public String text() {
    if (!found.detail().isEmpty()) {
      return found.detail();
    }
    boolean overtaken = oldestLost != null && !found.absent().isEmpty();
    long afterLsn =
        overtaken ? Math.min(found.lsn(), Long.parseLong(oldestLost.id()) - 1) : found.lsn();
    return "%s acknowledged %s missing after lsn=%s"
        .formatted(loss.records, loss.records == 1 ? "record is" : "records are", afterLsn);
  }
}
