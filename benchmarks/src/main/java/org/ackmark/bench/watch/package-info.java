/**
 * The command {@code watch}: how a running program writes and syncs its files.
 *
 * <pre>
 *   ProgramTrace ─▶ Ledger ─┬─▶ Families ─▶ Family ─▶ CallSums, Steps ─┐
 *   calls, as they          ├─▶ UnsyncedFiles                          ├─▶ WatchResult
 *   return                  ├─▶ RenameLedger                           │
 *                           └─▶ SlowCalls, SyncingTime ────────────────┘
 * </pre>
 *
 * <p>No call is kept. Each part of the ledger has a fixed limit on its entries, so the memory does
 * not depend on the time or on the program.
 */
package org.ackmark.bench.watch;
