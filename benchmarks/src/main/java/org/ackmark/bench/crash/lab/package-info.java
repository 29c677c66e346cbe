/**
 * Classes shared by all crash-testing techniques ("labs"). A lab writes a generated sequence of
 * records (the script) to a log and crashes the log. The lab then compares the recovered log with
 * the written and the acknowledged records.
 *
 * <pre>
 * RecordScript ── records ──▶ ScriptedLog (a built-in variant, with its store) ──────── acks ──┐
 *                                │ crash                                                       │
 *                                ▼                                                             ▼
 *                             ScriptedLog.inspect ── RecoveryFinding ──▶ AcknowledgedRecords
 *                                                                           │ StateVerdict
 *                                                                           ▼
 *                                                            CrashTally ── row ──▶ CrashNotes
 * </pre>
 *
 * <p>A bare log, built-in or third-party, is written by {@code BenchmarkLoad} and read by {@code
 * BareRecovery} instead.
 *
 * <p>The labs differ only in how they cause the crash. The {@code killed} package kills processes.
 * The {@code power} package records the writes to a block device with a volatile cache, and builds
 * the disk images that a crash could leave. The {@code simulated} package uses a simulated
 * in-memory disk.
 *
 * <p>The {@code driver} package applies the same checks to a user's program. A driver script
 * reports which data the program wrote, and which data is present after recovery.
 */
package org.ackmark.bench.crash.lab;
