/**
 * Implements {@code ackmark watch}, which reports how a running program writes and syncs its files.
 *
 * <pre>
 * ProgramTrace ─▶ CallAggregator ─┬─▶ Families ─▶ Family ─▶ CallSums, Steps ─┐
 * reports each completed          ├─▶ UnsyncedFiles                          ├─▶ WatchResult
 * system call                     ├─▶ RenameLedger                           │
 *                                 └─▶ SlowCalls, SyncingTime ────────────────┘
 * </pre>
 *
 * <p>System calls are aggregated, not stored. Every data structure has a fixed size limit, so
 * memory use is bounded regardless of the duration or the program.
 */
package org.ackmark.bench.watch;
