package org.ackmark.wal;

/**
 * An immutable snapshot of a log's operation counts since the log was opened.
 *
 * @param appends records appended
 * @param writes writes of records and of the log's control entries, by system call or through a
 *     memory mapping
 * @param writtenBytes bytes of those writes, including headers and padding, but not zeros that the
 *     next entries overwrite
 * @param syncs sync calls for records and control entries; with O_DSYNC, each write also counts as
 *     a sync
 * @param rolls number of times that the log switched to a new segment file
 */
public record WalCounters(long appends, long writes, long writtenBytes, long syncs, long rolls) {
  /** All counters at 0. */
  public static final WalCounters NONE = new WalCounters(0, 0, 0, 0, 0);

  /** Returns the sums of both logs' counters. */
  public WalCounters plus(WalCounters other) {
    return new WalCounters(
        appends + other.appends,
        writes + other.writes,
        writtenBytes + other.writtenBytes,
        syncs + other.syncs,
        rolls + other.rolls);
  }

  /** Returns the differences between these counters and {@code earlier} ones of the same log. */
  public WalCounters since(WalCounters earlier) {
    return new WalCounters(
        appends - earlier.appends,
        writes - earlier.writes,
        writtenBytes - earlier.writtenBytes,
        syncs - earlier.syncs,
        rolls - earlier.rolls);
  }
}
