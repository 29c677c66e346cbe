/**
 * Classes shared by all crash test methods ("labs"). A lab writes a generated sequence of records
 * (the script) to a log and crashes it. It then compares the recovered log with the written and the
 * acknowledged records.
 *
 * <pre>
 * RecordScript ── records ──▶ ScriptedLog (a built-in variant, or a third-party log) ── acks ──┐
 *                                │ crash                                                       │
 *                                ▼                                                             ▼
 *                             ScriptedLog.inspect ── RecoveryFinding ──▶ AcknowledgedRecords
 *                                                                           │ StateVerdict
 *                                                                           ▼
 *                                                            CrashTally ── row ──▶ CrashNotes
 * </pre>
 *
 * <p>The labs differ only in how the crash happens: {@code killed} kills processes, {@code power}
 * records the writes of a block device with a volatile cache and builds the states that it may have
 * after a crash, and {@code simulated} uses the simulated disk. The package {@code driver} produces
 * the same verdicts for other programs, whose drivers report what was written and what is found.
 */
package org.ackmark.bench.crash.lab;
