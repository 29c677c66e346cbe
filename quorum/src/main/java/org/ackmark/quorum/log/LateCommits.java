package org.ackmark.quorum.log;

import org.ackmark.wal.Level;

/**
 * Notices a commit that has waited for half of the timeout, so that replicas which give each record
 * a sync of its own can hurry ({@link RecordSyncs}). Runs on the timer until the term ends.
 */
final class LateCommits {
  private static final int LOOKS_PER_TIMEOUT = 10;

  private final Leadership lead;
  private final Runnable hurry;
  private final long[] wantedLsns = new long[LOOKS_PER_TIMEOUT / 2]; // at the last looks
  private int oldest;

  private LateCommits(Leadership lead, Runnable hurry) {
    this.lead = lead;
    this.hurry = hurry;
  }

  /**
   * Does nothing with the default timeout or a longer one, for which replicas hurry by themselves.
   */
  static void watch(Leadership lead, Runnable hurry) {
    if (lead.cluster.options().timeout().compareTo(LogOptions.DEFAULTS.timeout()) < 0) {
      new LateCommits(lead, hurry).look();
    }
  }

  private void look() {
    if (lead.isStopped()) {
      return;
    }
    if (wantedLsns[oldest] > lead.lsnAt(Level.SYNCED)) {
      hurry.run();
    }
    wantedLsns[oldest] = lead.wanted.lsnAt(Level.SYNCED);
    oldest = (oldest + 1) % wantedLsns.length;
    long delayNs = lead.cluster.timeoutNs() / LOOKS_PER_TIMEOUT;
    lead.cluster.timer().schedule(delayNs, () -> lead.guarded(this::look));
  }
}
