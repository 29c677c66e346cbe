/**
 * A key-value store built on any write-ahead log.
 *
 * <p>A write is encoded as a record and appended to the log. Acknowledged records are applied in
 * LSN order, and a write returns once it is visible to readers. When the store is opened, it loads
 * a snapshot and replays the later log records. After each durable snapshot, the log records that
 * the snapshot covers can be discarded.
 *
 * <p>{@link org.ackmark.wal.store.KeyValue} is the public interface; {@link
 * org.ackmark.wal.store.LogStore} implements it over a {@link org.ackmark.wal.Wal} and does not
 * depend on its variant. The visible state is one immutable B+ tree, which is replaced atomically.
 * Readers therefore always see the result of a prefix of the log, and never part of a batch. A
 * snapshot is a copy of that tree in a file.
 *
 * <p>{@link org.ackmark.wal.store.StateMachine} provides the same in-memory state for use with an
 * external log, such as a Raft library's log.
 *
 * <p>{@link org.ackmark.wal.store.Backup} backs up and restores logs and stores.
 *
 * <p>Depends on the contract of the log ({@code org.ackmark.wal}) and on {@code
 * org.ackmark.wal.io}. Backups also use {@code org.ackmark.wal.segment} and {@code
 * org.ackmark.wal.commit}, to read a closed log and to append to it.
 */
package org.ackmark.wal.store;
