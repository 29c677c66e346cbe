/**
 * Explains why a crash test failed, by identifying the file change that was lost and the sync that
 * was missing.
 *
 * <pre>
 * CallModel      derives from the system calls when each change became durable under POSIX
 * Snapshot       lists the files that exist after the crash and before recovery
 * LostChanges    determines which unsynced changes are missing from those files
 * Findings       names the program's likely mistake for each file that lost changes
 * CauseRanking   ranks the mistakes by comparing the crash with harmless crashes
 * CauseAnalysis  runs these steps and returns a Diagnosis
 * </pre>
 *
 * <p>The system call trace shows only which changes could be lost, and most such losses are
 * harmless. A cause therefore counts as proved only if the change is actually missing after the
 * crash.
 *
 * <p>All timestamps use the clock of {@link System#nanoTime}. On Linux that clock counts from boot,
 * so timestamps from different processes can be compared directly.
 */
package org.ackmark.bench.crash.cause;
