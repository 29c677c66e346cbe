/**
 * Measures how much data write-ahead logs lose on real file systems if the kernel crashes or the
 * power fails.
 *
 * <pre>
 * VictimRunner ── file system ── Recording ──▶ BlockTrace: each write and flush, with its time
 *    │                                            │
 *    │                                         StateSelection: which writes are kept, dropped, torn
 *    ▼                                            │
 * AcknowledgementTimes ──▶ StateVerdict ◀── RecoveryLanes: mount, recover, compare, unmount
 * </pre>
 *
 * <p>The test records the block I/O of one run, and then simulates thousands of crashes from that
 * recording. Each crash yields a disk image, called a crash state, which contains all flushed
 * writes and some of the unflushed writes. Writes may be lost or torn, but a sector never contains
 * data that was not written to it. Acknowledgements and device requests are timestamped with the
 * same clock, so the test can determine which records were acknowledged before each crash.
 *
 * <p>A crash state that contains every write sent to the device represents a kernel crash. Every
 * other crash state represents a power loss. {@code ControlCrashes} simulates crashes with a known
 * outcome, to verify that the test can detect data loss.
 *
 * <p>Logs, drivers and commands all offer {@code ShortRuns}, in which {@code CrashesBetweenSteps}
 * pauses them and {@code CrashesAfterRecovery} restarts them.
 *
 * <p>{@code DiskFaultLab} uses the same emulated devices to inject disk faults while a program
 * runs. Each run injects one {@code DiskFault} at a point chosen by {@code FaultTiming}, and checks
 * only one or two disk images.
 */
package org.ackmark.bench.crash.power;
