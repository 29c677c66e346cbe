package org.ackmark.results.judge.machines;

import java.util.Collections;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.tradeoff.Tradeoff;
import org.ackmark.results.model.Limit;
import org.ackmark.results.stats.Interval;
import org.ackmark.results.stats.RankSum;

/**
 * The fastest durable log on one disk, at a given number of writers. A log counts as durable if it
 * guarantees that acknowledged writes survive power loss. Immutable.
 *
 * @param row its row in the table of its run
 * @param loss its loss in crash tests; null if the run has no record of any
 * @param storeKeptAll whether the store on it lost nothing in the run's simulated power cuts
 */
public record DurableLog(Tradeoff row, CrashRow loss, boolean storeKeptAll) {
  /**
   * Runs at different times differ more than the blocks of one show; {@code tune} allows as much.
   */
  private static final double SAME = 1.25;

  private static final double CONFIDENCE = 0.95;

  public String variant() {
    return row.point().variant();
  }

  public double commitsPerSecond() {
    return row.perSecond();
  }

  /** Returns whether a faster CPU would raise its rate, at least as much as a faster disk. */
  boolean isLimitedByCpu() {
    return row.limit() != null && row.limit().causes().stream().anyMatch(Limit.Cause::isCpu);
  }

  /** Returns whether its rate was disturbed, or may not last. */
  boolean isInDoubt() {
    return !row.hasReliableRate() || row.unchecked();
  }

  /** Returns whether it is clearly faster than the log of another run. */
  boolean leads(DurableLog other) {
    Interval shift = RankSum.shiftInterval(other.logRates(), logRates(), CONFIDENCE);
    // Too few measurements for an interval: their ranges must lie apart.
    return !isInDoubt()
        && commitsPerSecond() >= SAME * other.commitsPerSecond()
        && (shift.bounded()
            ? shift.low() > 0
            : Collections.min(row.rates()) > Collections.max(other.row.rates()));
  }

  private double[] logRates() {
    return row.rates().stream().mapToDouble(Math::log).toArray();
  }
}
