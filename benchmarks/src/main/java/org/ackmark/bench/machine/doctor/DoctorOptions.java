package org.ackmark.bench.machine.doctor;

/**
 * Options for the {@code ackmark doctor} checks that run before a benchmark.
 *
 * @param strict whether warnings also block the benchmark
 * @param allowBusy whether a busy disk only causes a warning
 * @param requiredBytes space that the run needs in the directory, in bytes
 * @param watchNs duration of each of up to five samples of background disk activity; 0 disables
 *     sampling
 */
record DoctorOptions(boolean strict, boolean allowBusy, long requiredBytes, long watchNs) {}
