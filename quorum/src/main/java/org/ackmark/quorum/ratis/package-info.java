/**
 * Ackmark's key-value store replicated with Apache Ratis, a Raft implementation with leader
 * election.
 *
 * <pre>
 *   {@link org.ackmark.quorum.ratis.RatisStore} ──── request ──▶ leader ── log ─┬─ majority has it ─ apply ─ reply
 *     any number, anywhere           {@link org.ackmark.quorum.ratis.RatisReplica} │
 *                                                   └──────▶ followers ─ log ─┘
 * </pre>
 *
 * <p>Ratis provides consensus, log, transport and membership. This package provides the state and
 * its snapshots ({@link org.ackmark.wal.store.StateMachine}), the records in its log ({@link
 * org.ackmark.wal.store.StoreRecord}), and the guarantees of its sync settings ({@link
 * org.ackmark.quorum.ratis.RatisSync}). Ratis' log is the write-ahead log; there is no second one.
 *
 * <p>No other package depends on Ratis, which is an optional dependency. Users of this package must
 * put {@code ratis-client}, {@code ratis-server}, {@code ratis-grpc}, {@code ratis-metrics-default}
 * and a silent SLF4J provider on the class path.
 */
package org.ackmark.quorum.ratis;
