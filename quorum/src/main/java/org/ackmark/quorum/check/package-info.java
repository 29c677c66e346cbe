/**
 * Checks the operation history of a replicated store for consistency, and exports it for
 * third-party checkers.
 *
 * <pre>
 *   clients --&gt; HistoryRecorder --&gt; History --+--&gt; RegisterChecker    linearizable per key? O(n log n), says why not
 *                                               +--&gt; ExhaustiveChecker  the same by search: the oracle, short histories
 *                                               +--&gt; SequentialChecker  at least in each client's own order? short ones
 *                                               +--&gt; Staleness          R + W &lt;= N: how old were the values
 *                                               +--&gt; MissingWrites      which acknowledged writes a crash lost
 *                                               +--&gt; HistoryJson        for Porcupine, and back
 *                                               `--&gt; HistoryEdn         for Knossos
 * </pre>
 *
 * <p>Every write of a key must have a unique value. A write that timed out may still have happened,
 * so its outcome is {@link org.ackmark.quorum.check.Outcome#INFO}. This package does not depend on
 * the rest of Ackmark.
 */
package org.ackmark.quorum.check;
