/**
 * Finds what interferes with a benchmark from outside, and what its slowest commits waited for.
 * Which of its own resources limits a log, {@link org.ackmark.results.judge.summary.Bottleneck}
 * decides.
 *
 * <pre>
 * MachineWatch (pauses, kernel counters) ──▶ MachineUse ──┐
 * the log's writes and syncs ──────────────▶ LogUse ──────┼─▶ BottleneckAnalysis
 * Attribution of the slowest commits ──────▶ SlowCommits ─┘     └── DeviceBottleneck
 * </pre>
 *
 * <p>A pause of the machine or the JVM makes syncs appear slow, so the analysis rules out pauses
 * before it considers the disk. If the metrics match no cause, the bottleneck is reported as
 * unknown.
 */
package org.ackmark.bench.machine.limit;
