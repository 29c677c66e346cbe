/**
 * Crash-tests logs on a simulated disk, which generates hundreds of possible post-crash states per
 * second, including the worst that POSIX allows.
 *
 * <p>A {@code LogLifetime} is the test of one log, which writes its script from an empty disk on,
 * changes segments, takes snapshots and truncates the log. Crashes are simulated before its
 * operations. The production code recovers each state, which is compared with the script. Some are
 * crashed again during the recovery or after further writes: records that were returned once must
 * remain, and truncated records must not reappear.
 *
 * <p>In half of the tests the device fails, at each place where the log changes the disk in turn,
 * while other threads write ({@code FailureSites}). In others records are truncated, or there are
 * a few huge or hundreds of tiny records ({@code RecordSizes}). A closed log may refuse to open if
 * a bit has changed, but must not take the damage for a torn tail. A replica that has received a
 * snapshot must keep it ({@code SnapshotReplica}).
 *
 * <p>{@code FaultLab} tests how a log reacts to each kind of fault, or if a caller is interrupted.
 * A failing disk must stop it permanently, and an interrupt must not.
 *
 * <p>{@code ReplicaCutLab} cuts the power of replicas. A {@code ReplicaLoad} writes to the real
 * replicated log until a seeded moment. The {@code ReplicaCut} that it leaves starts a leader after
 * each {@code ReplicaFailure}, and counts the acknowledged records that are missing.
 *
 * <p>This package tests the log against a model of the kernel. The {@code power} package tests it
 * against the real kernel.
 */
package org.ackmark.bench.crash.simulated;
