package org.ackmark.wal.store;

/**
 * Estimates the age of log records from samples of (time, applied LSN), for time-based log
 * retention. When the fixed-size table is full, every other sample is dropped. Ages then become
 * less precise, but are never overstated. Not thread-safe.
 */
public final class LogAges {
  /** 16 KiB in total; for one hour of log, the resolution is about 7 s. */
  static final int MAX_SAMPLES = 1024;

  private final long[] timesNs = new long[MAX_SAMPLES];
  private final long[] lsns = new long[MAX_SAMPLES];
  private int samples;
  private long nowNs;

  LogAges() {}

  /** Notes that {@code lsn} was applied at {@code timeNs}, which must never go back. */
  void sample(long timeNs, long lsn) {
    nowNs = timeNs;
    if (samples > 0 && lsns[samples - 1] == lsn) {
      return;
    }
    if (samples == MAX_SAMPLES) {
      halve();
    }
    timesNs[samples] = timeNs;
    lsns[samples] = lsn;
    samples++;
  }

  private void halve() {
    samples /= 2;
    for (int i = 0; i < samples; i++) {
      timesNs[i] = timesNs[2 * i + 1];
      lsns[i] = lsns[2 * i + 1];
    }
  }

  /**
   * Returns the highest LSN that was applied at least {@code ageNs} before the latest sample; 0
   * when no such LSN is known.
   */
  public long lsnOlderThan(long ageNs) {
    for (int i = samples - 1; i >= 0; i--) {
      if (nowNs - timesNs[i] >= ageNs) {
        return lsns[i];
      }
    }
    return 0;
  }
}
