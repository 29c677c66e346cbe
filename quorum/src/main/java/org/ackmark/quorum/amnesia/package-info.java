/**
 * Tests whether an acknowledged write survives when replicas crash and lose their unsynced data
 * (amnesia).
 *
 * <p>With N replicas, a read quorum R, a write quorum W and k crashed replicas, the write is
 * predicted to survive if R + W − k &gt; N (see {@link
 * org.ackmark.quorum.Quorum#meetsAfterAmnesia}). An experiment with real logs on simulated disks
 * checks this prediction. It writes one value, simulates a power loss on some of the replicas that
 * acknowledged the write, and restarts them. It then reads from every possible set of R replicas. A
 * configuration is safe if all of these reads return the write.
 *
 * <pre>
 *   AmnesiaTable   tests a power loss on k of the W acknowledging replicas
 *   BlackoutTable  tests a simultaneous power loss on all N replicas
 *   OneWrite       is the simulated cluster that both tests use
 * </pre>
 *
 * <p>This package uses the {@code register} package to read and write, and the {@code sim} package
 * to simulate disks and power loss.
 */
package org.ackmark.quorum.amnesia;
