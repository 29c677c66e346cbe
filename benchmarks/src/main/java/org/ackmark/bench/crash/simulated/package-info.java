/**
 * Crash-tests write-ahead logs on a simulated disk. The disk generates hundreds of possible
 * post-crash states per second, including states with the greatest data loss that POSIX allows.
 *
 * <p>A {@code LogLifetime} is one test of one log. Starting with an empty disk, the log writes
 * generated records, switches segments, takes snapshots and is truncated. Crashes are simulated
 * just before disk operations. After each crash, the production code recovers the log, and the test
 * compares the recovered records with the written records. Sometimes a second crash is simulated
 * during recovery or after further writes. Records that were recovered once must then still be
 * present, and truncated records must not reappear.
 *
 * <p>Half of the tests inject an I/O error while other threads are writing. {@code FailureSites}
 * chooses where the error occurs, so that every call site that modifies the disk fails in turn.
 * Other tests truncate the log, or write a few huge records or hundreds of tiny records ({@code
 * RecordSizes}). An {@code OverlappingRun} drives a bare log as the benchmarks do.
 *
 * <p>The tests also flip bits in the files of a cleanly closed log. The log may then refuse to
 * open, but must not mistake the corruption for a torn final write. {@code SnapshotReplica} checks
 * that a snapshot survives a crash once a replica has received it.
 *
 * <p>{@code FaultLab} tests how a log reacts to each kind of disk fault and to thread interrupts.
 * After a disk failure, the log must reject all further writes. After an interrupt, the log must
 * continue to work.
 *
 * <p>{@code ReplicaLab} tests what a {@code Subject} loses when its replicas fail. That is a bare
 * log or a store, which runs on {@code SimulatedReplicas}. {@code ReplicaLoad} writes to it, and
 * copies the disks as each {@code Outage} would leave them. Each such {@code ReplicaCut} restarts
 * the subject and checks its acknowledged writes, and {@code ReplicaTally} sums up the results.
 *
 * <p>This package tests the log against a model of the kernel. The {@code power} package tests it
 * against the real kernel.
 */
package org.ackmark.bench.crash.simulated;
