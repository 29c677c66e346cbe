package org.ackmark.bench.crash.lab;

import java.util.Arrays;
import org.ackmark.bench.crash.lab.StateVerdict.LostRecords;
import org.ackmark.results.stats.Bisection;

/**
 * Tracks which log records were acknowledged, and when. The recorded time may be later than the
 * actual acknowledgement, but never earlier, because a writer thread reports an acknowledgement
 * after receiving it. A crash test therefore never counts a record as lost unless the record really
 * was acknowledged before the crash. Thread-safe.
 */
public final class AcknowledgedRecords {
  private static final int FIRST_CAPACITY = 1 << 12;

  private final RecordScript script;
  private long firstLsn; // guarded by this, as is all below
  private long ackedLsn;
  private long[] ackNs = new long[FIRST_CAPACITY]; // times of firstLsn and the records after it

  /**
   * Creates an empty list for the records after {@code lastLsn}. Earlier records count as
   * acknowledged, because a caller has read them.
   */
  public AcknowledgedRecords(RecordScript script, long lastLsn) {
    this.script = script;
    this.firstLsn = lastLsn + 1;
    this.ackedLsn = lastLsn;
  }

  /**
   * Records that all records up to {@code lsn} are acknowledged at {@code nowNs}, by {@link
   * System#nanoTime}.
   */
  public synchronized void acknowledged(long lsn, long nowNs) {
    if (lsn <= ackedLsn) {
      return;
    }
    int from = (int) (ackedLsn + 1 - firstLsn);
    int to = Math.toIntExact(lsn + 1 - firstLsn);
    if (to > ackNs.length) {
      ackNs = Arrays.copyOf(ackNs, Math.max(to, 2 * ackNs.length));
    }
    Arrays.fill(ackNs, from, to, nowNs);
    ackedLsn = lsn;
  }

  public synchronized long ackedLsn() {
    return ackedLsn;
  }

  /** Returns the last record that was acknowledged at or before {@code atNs}. */
  public synchronized long ackedLsn(long atNs) {
    int count = (int) (ackedLsn + 1 - firstLsn);
    return firstLsn - 1 + Bisection.first(0, count, i -> ackNs[i] - atNs > 0);
  }

  /**
   * Compares a recovery with the acknowledgements. A log with a fault has no countable loss.
   *
   * @param neededLsn last record acknowledged before the crash
   */
  public StateVerdict verdict(RecoveryFinding found, long neededLsn, long crashNs) {
    return new StateVerdict(
        found, neededLsn, found.valid() ? loss(found.lsn(), neededLsn, crashNs) : LostRecords.NONE);
  }

  /** Returns the records after {@code foundLsn} up to {@code neededLsn}. */
  synchronized LostRecords loss(long foundLsn, long neededLsn, long crashNs) {
    if (foundLsn >= neededLsn) {
      return LostRecords.NONE;
    }
    long bytes = 0;
    for (long lsn = foundLsn + 1; lsn <= neededLsn; lsn++) {
      bytes += script.batch(lsn).encodedBytes();
    }
    long oldestNs = ackNs(foundLsn + 1);
    return new LostRecords(
        neededLsn - foundLsn, bytes, ackNs(neededLsn) - oldestNs, crashNs - oldestNs);
  }

  /**
   * Returns when a record was acknowledged. Records from before this list get the time of its first
   * record.
   */
  private long ackNs(long lsn) {
    return ackNs[(int) Math.max(0, lsn - firstLsn)];
  }
}
