/**
 * Leaderless read/write registers on N replicas. Each key is read and written independently, using
 * a read quorum of R replicas and a write quorum of W replicas. Writes are ordered by version tags,
 * using either the ABD (Attiya, Bar-Noy and Dolev) protocol or last writer wins (LWW).
 *
 * <pre>
 *   RegisterStore    coordinates reads and writes, using these four classes:
 *     Tagging        chooses a write's version tag, from the clock or by querying replicas
 *     Round          sends a request to the replicas and waits for a quorum or a timeout
 *     Repair         updates stale replicas, in the background or before a read returns
 *     Hinting        sends a write that a replica has missed to a fallback node
 *   RegisterReplica  stores the values and tags of one replica in a local key-value store
 *   HintStore        keeps missed writes on a fallback node and delivers them later
 * </pre>
 *
 * <table>
 *   <caption>Read guarantees, provided that replicas lose no acknowledged writes</caption>
 *   <tr><th></th><th>ABD</th><th>LWW, write-back</th><th>LWW, no repair</th></tr>
 *   <tr><td>R + W &gt; N</td><td>linearizable per key</td><td>linearizable per key, if clocks differ by less than the time between writes</td><td>acknowledged writes are seen, if clocks agree; a write that failed may be seen once and then disappear</td></tr>
 *   <tr><td>R + W &lt;= N, or a sloppy quorum</td><td colspan="3">no recency guarantee</td></tr>
 * </table>
 *
 * <p>Compare-and-set, increments and operations on several keys are not supported, because they
 * need consensus.
 *
 * <p>This package reacts to messages and timers. It starts no thread and never blocks, except in
 * the blocking calls of {@link org.ackmark.wal.store.KeyValue}.
 */
package org.ackmark.quorum.register;
