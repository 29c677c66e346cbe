package org.ackmark.bench.load;

import org.ackmark.bench.profile.Point;
import org.ackmark.bench.subject.LogSpec;

/**
 * Chooses how long each step of one row's curve is measured. Nearly all bytes are written at high
 * rates, where a moment has enough records for a p99, so a step is only as long as it must be to
 * show the log's queue and its stalls. Immutable.
 *
 * @param syncNs the time of a small write and its sync; 0 if it is not known
 */
record StepLength(LoadPlan plan, Point row, long capacityPerSecond, long syncNs) {
  static final long SHORTEST_NS = 500_000_000;

  /** The longest that the segments and syncs of a log make a step. */
  private static final long CYCLES_NS = 1_000_000_000;

  /** A log is cleaned after every second segment, and a step should see that twice. */
  private static final int SEGMENTS = 4;

  /** One slow sync in so many decides the p99. */
  private static final int SYNCS = 100;

  /** The share of the capacity from which steps grow no further. */
  private static final double MAX_UTILISATION = 0.75;

  /** With so many times 1/(1-u)² records in each of three blocks, a p99 is within about 7 %. */
  private static final int QUEUE_RECORDS = 500;

  private static final long MAX_QUEUE_NS = 30_000_000_000L;

  /** Returns how long the capacity of a row is measured. */
  static long ofCapacityNs(Point row) {
    // A log that never syncs begins with room for many segments.
    return isPredictable(row.log()) && !row.log().syncsOnlyOnRequest()
        ? SHORTEST_NS
        : 3 * SHORTEST_NS;
  }

  long ns(long ratePerSecond) {
    long ownNs = plan.lengthens() ? Math.max(queueNs(ratePerSecond), cyclesNs(ratePerSecond)) : 0;
    return Math.max(plan.windowNs(ratePerSecond), ownNs);
  }

  /**
   * The queue of a log with utilisation u takes about 1/(1-u)² records to forget its past, so its
   * p99 needs more records the busier it is.
   */
  private long queueNs(long ratePerSecond) {
    double idle = 1 - Math.min(MAX_UTILISATION, (double) ratePerSecond / capacityPerSecond);
    double records = QUEUE_RECORDS / (idle * idle);
    return Math.min(LoadPlan.arrivingNs(records, ratePerSecond), MAX_QUEUE_NS);
  }

  /** Returns the time for what the log does periodically, and may stall for. */
  private long cyclesNs(long ratePerSecond) {
    LogSpec log = row.log();
    if (!isPredictable(log)) {
      return CYCLES_NS;
    }
    double bytes = (double) log.shards() * log.options().orElseThrow().segmentBytes();
    double segmentNs = 1e9 * bytes / row.recordBytes() / ratePerSecond;
    // At a low rate, not even the longest step would reach the end of a segment.
    long segmentsNs = segmentNs > CYCLES_NS ? 0 : (long) (SEGMENTS * segmentNs);
    return Math.min(Math.max(segmentsNs, SYNCS * syncNs), CYCLES_NS);
  }

  /** Returns whether a log has no periodic work but for its segments and syncs. */
  private static boolean isPredictable(LogSpec log) {
    return log.recycles() && log.replication().isEmpty();
  }
}
