/**
 * Explains why a crash test failed: which system call on which file was lost, and which sync was
 * missing.
 *
 * <pre>
 * file calls ──▶ CallModel: when each change became durable, by the rules of POSIX
 *                   │
 * Crash ──▶ Snapshot ──▶ Damage: which unsynced changes the state lacks, before its recovery
 *                   │
 * Operations ──▶ Findings: a mistake for each file that lacks something
 *                   │
 * other states ──▶ Contrast: which of them matter ──▶ CauseAnalysis ──▶ Diagnosis
 * </pre>
 *
 * <p>The trace only shows which changes could be lost, and most of those are harmless. A cause
 * therefore counts as proved only if the change is actually missing after the crash. All times are
 * those of {@link System#nanoTime}, which counts from the start of Linux, so that they can be
 * compared directly.
 */
package org.ackmark.bench.crash.cause;
