/**
 * Measures what logs lose on real file systems if the kernel crashes or the power fails.
 *
 * <pre>
 * VictimRunner ── file system ── Recording ──▶ BlockTrace: each write and flush, with its time
 *    │                                            │
 *    │                                         StateSelection: which writes are kept, dropped, torn
 *    ▼                                            │
 * AcknowledgementTimes ──▶ StateVerdict ◀── RecoveryLanes: mount, recover, compare, unmount
 * </pre>
 *
 * <p>One run is recorded, and then crashed thousands of times. A crash state is the device after
 * the last flush, with some of the later writes. Sectors are lost or torn, but never contain other
 * data. Acknowledgements carry the time at which they were given, by the same clock as the device's
 * events, so they are always counted correctly.
 *
 * <p>A state in which the device kept everything corresponds to a kernel crash, and any other to a
 * power loss. {@code ControlCrashes} are crashes with a known result, which show that this lab
 * would detect a loss.
 *
 * <p>{@code DiskFaultLab} uses the same devices for faults that a program meets while it runs. Each
 * run has one {@code DiskFault}, at one of the {@code FaultTiming}, and only one or two states.
 */
package org.ackmark.bench.crash.power;
