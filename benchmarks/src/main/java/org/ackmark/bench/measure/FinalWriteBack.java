package org.ackmark.bench.measure;

/**
 * Decides how much of its final write-back a window of a store that never syncs pays for.
 * Immutable.
 *
 * <p>In a running store, the disk writes the records of one snapshot while the writers log those of
 * the next. A window begins with an idle disk and ends with idle writers, so its whole time would
 * add up what overlaps. It pays for the CPU time of the write-back, and for the wait as far as the
 * disk would not have kept up.
 *
 * @param periodNs the time in which the window logged the records for one snapshot, or all of its
 *     records if they were fewer
 * @param idleShare how much of the machine's CPU time was idle during the write-back
 */
record FinalWriteBack(double periodNs, double writeBackNs, double idleShare) {
  static FinalWriteBack after(
      WorkInterval load, long writeBackNs, long recordsPerSnapshot, double idleShare) {
    double periods = Math.max(1, (double) load.commits() / recordsPerSnapshot);
    return new FinalWriteBack(
        Math.max(1, load.activeNs() / periods), (double) writeBackNs, idleShare);
  }

  /** Returns the value of {@link org.ackmark.results.model.Metric#WRITE_BACK_RATIO}. */
  double ratio() {
    return writeBackNs / periodNs;
  }

  /**
   * Returns the time that is not charged. It fades to 0 as the disk nears its limit, because a
   * running store then already stalls for some snapshots. The square is no law; it fits long runs.
   */
  long overlapNs() {
    return Math.round(idleShare * writeBackNs * Math.max(0, 1 - ratio() * ratio()));
  }
}
