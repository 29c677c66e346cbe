package org.ackmark.bench.crash.lab;

import java.util.function.Supplier;

/**
 * The result of recovering a log after a crash and verifying its records against the data written.
 * Lost acknowledged records are counted separately, by {@link StateVerdict}.
 *
 * @param lsn the last LSN of the recovered log. If verification failed, this is an LSN up to which
 *     all records are intact
 * @param detail a description of the failure; empty if there was no failure
 * @param recoveryNs the time taken to open and recover the log
 * @param nextLsn the record with which one replay went on after a hole; null otherwise
 */
public record RecoveryFinding(
    long lsn, ContentFault fault, String detail, long recoveryNs, Long nextLsn) {
  public RecoveryFinding(long lsn, ContentFault fault, String detail, long recoveryNs) {
    this(lsn, fault, detail, recoveryNs, null);
  }

  static RecoveryFinding valid(long lsn, long recoveryNs) {
    return new RecoveryFinding(lsn, ContentFault.NONE, "", recoveryNs);
  }

  public boolean valid() {
    return fault == ContentFault.NONE;
  }

  /** Returns a copy that reports a hole, described by {@code detail}. */
  public RecoveryFinding withHole(String detail) {
    return new RecoveryFinding(lsn, ContentFault.HOLE, detail, recoveryNs);
  }

  /**
   * Reclassifies wrong bytes as a torn tail if all records up to {@code acknowledgedLsn} are
   * intact.
   */
  public RecoveryFinding after(long acknowledgedLsn) {
    return fault == ContentFault.WRONG_BYTES && lsn >= acknowledgedLsn
        ? new RecoveryFinding(lsn, ContentFault.TORN_TAIL, detail, recoveryNs)
        : this;
  }

  /**
   * Reclassifies a gap as a torn tail if all records up to {@code neededLsn} are intact. A journal
   * that stores records by key guarantees no order among unacknowledged ones.
   */
  public RecoveryFinding withGapAfter(long neededLsn) {
    return fault == ContentFault.HOLE && nextLsn != null && lsn >= neededLsn
        ? new RecoveryFinding(lsn, ContentFault.TORN_TAIL, detail, recoveryNs)
        : this;
  }

  /** Reclassifies a valid log that ends before {@code neededLsn} as one with a hole. */
  public RecoveryFinding reaching(long neededLsn, Supplier<String> detail) {
    return !valid() || lsn >= neededLsn ? this : withHole(detail.get());
  }

  /**
   * A defect in the recovered log that no guarantee allows, regardless of what was acknowledged.
   */
  public enum ContentFault {
    /** The log holds a prefix of the script, each record as it was written. */
    NONE,
    /** The log does not open, although only the crash affected its files. */
    REFUSED,
    /** The recovery timed out. */
    LATE,
    /** A record is missing, but later ones exist. */
    HOLE,
    /** A record is in the wrong place: it belongs to another LSN, or had been truncated. */
    PHANTOM,
    /** The log returns bytes that were never written. */
    WRONG_BYTES,
    /**
     * The log returns a partial write, but only after all acknowledged records, which are intact.
     */
    TORN_TAIL
  }
}
