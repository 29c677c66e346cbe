/**
 * Implements {@code ackmark watch}, which reports how a running program writes and syncs its files.
 *
 * <pre>
 *   ProgramTrace ─▶ Ledger ─┬─▶ Families ─▶ Family ─▶ CallSums, Steps ─┐
 *   calls, as they          ├─▶ UnsyncedFiles                          ├─▶ WatchResult
 *   return                  ├─▶ RenameLedger                           │
 *                           └─▶ SlowCalls, SyncingTime ────────────────┘
 * </pre>
 *
 * <p>System calls are aggregated, not stored. Every data structure has a fixed size limit, so
 * memory use is bounded regardless of the duration or the program.
 */
package org.ackmark.bench.watch;
