package org.ackmark.bench.machine.doctor;

/**
 * Options for the {@code ackmark doctor} checks that run before a benchmark.
 *
 * @param strict whether warnings also prevent the benchmark from running
 * @param allowBusy whether a busy disk causes a warning instead of an error
 * @param requiredBytes space that the run needs in the directory, in bytes
 * @param watchNs the duration of one sample of background disk activity, or 0 to disable sampling.
 *     Up to five samples are taken
 */
record DoctorOptions(boolean strict, boolean allowBusy, long requiredBytes, long watchNs) {}
