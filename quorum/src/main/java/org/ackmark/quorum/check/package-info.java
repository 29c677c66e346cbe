/**
 * Checks the operation history of a replicated store for consistency, and exports it for
 * third-party checkers.
 *
 * <pre>
 *   HistoryRecorder    records the clients' operations as a History, which the other classes read
 *   RegisterChecker    checks linearizability per key in O(n log n) and explains violations
 *   ExhaustiveChecker  checks linearizability of short histories by brute force, as a reference
 *   SequentialChecker  checks sequential consistency of short histories
 *   Staleness          measures how stale the reads were, for R + W &lt;= N
 *   MissingWrites      finds the acknowledged writes that were lost in a crash
 *   HistoryJson        writes and reads JSON for the Porcupine checker
 *   HistoryEdn         writes EDN for the Knossos checker
 * </pre>
 *
 * <p>Every write of a key must have a unique value. A write that timed out may still have happened,
 * so its outcome is {@link org.ackmark.quorum.check.Outcome#INFO}. This package does not depend on
 * the rest of Ackmark.
 */
package org.ackmark.quorum.check;
