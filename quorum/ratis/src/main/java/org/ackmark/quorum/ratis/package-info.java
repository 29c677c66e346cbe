/**
 * Ackmark's key-value store replicated with Apache Ratis, a Raft implementation with leader
 * election.
 *
 * <p>Each server is a {@link org.ackmark.quorum.ratis.RatisReplica}. Any number of {@link
 * org.ackmark.quorum.ratis.RatisStore} clients, in any process, send requests to the leader. The
 * leader logs each write and forwards it to the followers. When a majority of the replicas have
 * logged the write, the leader applies it and replies.
 *
 * <p>Ratis provides consensus, log, transport and membership. This package provides the state and
 * its snapshots ({@link org.ackmark.wal.store.StateMachine}), the format of the log records ({@link
 * org.ackmark.wal.store.Batch#toRecord}), and the durability guarantees of Ratis' sync modes
 * ({@link org.ackmark.quorum.ratis.RatisSync}). The Raft log is the store's only write-ahead log.
 *
 * <p>No other package depends on Ratis, which is an optional dependency. Users of this package must
 * put {@code ratis-client}, {@code ratis-server}, {@code ratis-grpc}, {@code ratis-metrics-default}
 * and a no-op SLF4J provider on the class path.
 */
package org.ackmark.quorum.ratis;
