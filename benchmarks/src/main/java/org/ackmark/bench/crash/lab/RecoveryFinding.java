package org.ackmark.bench.crash.lab;

import java.util.function.Supplier;

/**
 * The result of a recovery after a crash, compared only with the script. The {@link
 * AcknowledgedRecords} compares it with what was acknowledged.
 *
 * @param lsn last record of the unbroken log; with a fault, one up to which all are right
 * @param detail description of the fault; empty without one
 * @param recoveryNs how long opening took
 */
public record RecoveryFinding(long lsn, ContentFault fault, String detail, long recoveryNs) {
  /** Stands in the detail of a hole that lies between two records of one replay. */
  static final String FOLLOWS = " follows ";

  static RecoveryFinding sound(long lsn, long recoveryNs) {
    return new RecoveryFinding(lsn, ContentFault.NONE, "", recoveryNs);
  }

  public boolean sound() {
    return fault == ContentFault.NONE;
  }

  /** Returns a result with a missing record instead, described by {@code detail}. */
  public RecoveryFinding withHole(String detail) {
    return new RecoveryFinding(lsn, ContentFault.HOLE, detail, recoveryNs);
  }

  /** Calls wrong bytes a torn tail if all records up to {@code acknowledgedLsn} are right. */
  public RecoveryFinding after(long acknowledgedLsn) {
    return fault == ContentFault.WRONG_BYTES && lsn >= acknowledgedLsn
        ? new RecoveryFinding(lsn, ContentFault.TORN_TAIL, detail, recoveryNs)
        : this;
  }

  /**
   * Calls a gap between records a torn tail if all up to {@code neededLsn} are right. A journal
   * that keeps records by their keys promises no order among those that it has not acknowledged.
   */
  public RecoveryFinding withGapAfter(long neededLsn) {
    return fault == ContentFault.HOLE && detail.contains(FOLLOWS) && lsn >= neededLsn
        ? new RecoveryFinding(lsn, ContentFault.TORN_TAIL, detail, recoveryNs)
        : this;
  }

  /** Treats a log without faults that ends before {@code neededLsn} like one with a hole. */
  public RecoveryFinding reaching(long neededLsn, Supplier<String> detail) {
    return !sound() || lsn >= neededLsn ? this : withHole(detail.get());
  }
}
