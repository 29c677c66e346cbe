/**
 * Tests whether an acknowledged write survives when replicas crash and lose their unsynced data
 * (amnesia).
 *
 * <p>A rule predicts the outcome (R + W − k &gt; N, {@link
 * org.ackmark.quorum.Quorum#meetsAfterAmnesia}), and an experiment with real logs on simulated
 * disks checks the prediction: write once, cut the power of some of the replicas that acknowledged,
 * start them again, and read with every possible set of R replicas. A cell of the table is safe
 * when no choice of replicas misses the write.
 *
 * <pre>
 *   AmnesiaTable   k of the W that acknowledged lose data   for each N, R, W, level, k
 *   BlackoutTable  the power of all N fails at once         for each N, R, W, synced copies
 *        `---- OneWrite: one acknowledged write, and what is left of it
 * </pre>
 *
 * <p>Uses {@code register} to read and write, and {@code sim} for disks and power loss.
 */
package org.ackmark.quorum.amnesia;
