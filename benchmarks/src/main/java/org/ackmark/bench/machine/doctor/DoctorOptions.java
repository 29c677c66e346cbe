package org.ackmark.bench.machine.doctor;

/**
 * Options of an examination.
 *
 * @param strict whether to refuse if there are warnings
 * @param allowBusy whether a busy disk only causes a warning
 * @param requiredBytes space that the run needs in the directory, in bytes
 * @param watchNs how long to watch the disk for the work of others, up to five times; 0 for not at
 *     all
 */
record DoctorOptions(boolean strict, boolean allowBusy, long requiredBytes, long watchNs) {}
