package org.ackmark.bench.machine.doctor;

import org.ackmark.bench.machine.DiskWait;

/**
 * Options of an examination.
 *
 * @param strict whether to refuse if there are warnings
 * @param allowBusy whether a busy disk only causes a warning
 * @param requiredBytes space that the run needs in the directory, in bytes
 * @param watchNs how long to watch the disk for the work of others, up to five times; 0 for not at
 *     all
 */
public record DoctorOptions(boolean strict, boolean allowBusy, long requiredBytes, long watchNs) {
  private static final long WATCH_NS = DiskWait.bounded(2_000_000_000L);

  /** Creates options that watch the disk for 2 s. */
  public DoctorOptions(boolean strict, boolean allowBusy, long requiredBytes) {
    this(strict, allowBusy, requiredBytes, WATCH_NS);
  }
}
