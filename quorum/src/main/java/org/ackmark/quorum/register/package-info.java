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
 * <p>A replica's directory has an identity, as in the replicated log: a random ID, its node, the
 * members, and a roster that says which directory each member has. There is no leader and replicas
 * do not talk to each other, so the coordinators keep the rosters up to date.
 *
 * <pre>
 *   Members          sends requests only to replicas that count
 *     Standings      decides which replicas count, and what the others need
 *     Survey         asks for identities, gives a directory its seat, and spreads the roster
 *     Refill         copies the registers into a directory that replaces a lost one
 *   LocalCopy        keeps a replica's Identity beside its registers
 * </pre>
 *
 * <p>A directory counts after three steps: it gets a seat, a majority stores that seat, and it is
 * filled. A node's first directory has nothing to be filled with. A later one is filled only by
 * replicas that have stored its seat, so every later quorum learns that the old one is out of date.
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
