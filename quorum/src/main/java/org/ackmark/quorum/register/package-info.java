/**
 * Leaderless read/write registers on N replicas. Each key is read and written independently, by
 * quorums of R and W.
 *
 * <pre>
 *   RegisterStore (coordinator)            RegisterReplica (one of N)
 *     Tagging: clock | query                 a KeyValue whose versions are the tags
 *     Round: ask, count, time out &lt;------&gt;   replies when that has acknowledged
 *     Repair: none | async | awaited
 *     Hinting  -----------------------&gt;    HintStore (a fallback node) ---&gt; replica, later
 * </pre>
 *
 * <table>
 *   <caption>Read guarantees, provided that replicas lose no acknowledged writes</caption>
 *   <tr><th></th><th>ABD</th><th>LWW, write-back</th><th>LWW, no repair</th></tr>
 *   <tr><td>R + W &gt; N</td><td>linearizable per key</td><td>the same, if clocks differ by less than the time between writes</td><td>acknowledged writes are seen, if clocks agree; a write that failed may be seen once and then disappear</td></tr>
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
