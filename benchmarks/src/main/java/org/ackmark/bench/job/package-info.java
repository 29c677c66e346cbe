/**
 * The CI job that {@code ackmark-ci} starts; {@code benchmarks/docs/ci.md} is its manual.
 *
 * <p>{@link org.ackmark.bench.job.CiJob} chooses a {@code Reference} to compare with: the {@code
 * AcceptedCommit}, or {@code StoredRuns}. A pull request takes its {@code MergeBase}. {@code
 * Builds} makes a fresh build of each side in the {@code Workspace}, a {@code JmhSuite} or a {@code
 * LogUnderTest} measures them, and the {@code JobReport} publishes what the gate has found.
 */
package org.ackmark.bench.job;
