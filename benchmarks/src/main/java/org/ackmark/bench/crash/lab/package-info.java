/**
 * The parts that all labs share. A lab writes a script to a log, crashes it, and compares the
 * recovered log with the script and with the acknowledgements.
 *
 * <pre>
 * RecordScript ── records ──▶ ScriptedLog (a store over a variant, or a foreign log) ── acks ──┐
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
