/**
 * A key-value store built on any write-ahead log.
 *
 * <pre>
 *   write --encode--> log.append --acknowledged--> apply in LSN order --> visible --> return
 *                        |                                                   |
 *                        |&lt;-------- replay ----- open ------ load ----- snapshot file
 *                        `--- low-water mark &lt;-- after each durable snapshot --'
 * </pre>
 *
 * <p>{@link org.ackmark.wal.store.KeyValue} is the public interface; {@link
 * org.ackmark.wal.store.LogStore} implements it over a {@link org.ackmark.wal.Wal} and does not
 * depend on its variant. The visible state is one immutable sorted tree behind one reference: a
 * reader sees a prefix of the log, a batch appears all at once, and a snapshot is that tree written
 * to a file.
 *
 * <p>{@link org.ackmark.wal.store.StateMachine} keeps the same state for a log that another program
 * writes.
 *
 * <p>Depends on the contract of the log ({@code org.ackmark.wal}) and on {@code
 * org.ackmark.wal.io}.
 */
package org.ackmark.wal.store;
