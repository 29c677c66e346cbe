/**
 * Identifies a benchmark's bottleneck from the CPU, disk and pause metrics collected during the
 * run.
 *
 * <pre>
 *   MachineWatch ── PauseMeter, the kernel's counters ──&gt; MachineUse ─┐
 *   the log's calls to the device ──────────────────────&gt; LogUse ─────┼─&gt; Limits ── DeviceBottleneck
 *   Attribution of the slowest commits ─────────────────&gt; SlowCommits ┘
 * </pre>
 *
 * <p>Pauses inflate sync latency, so machine and JVM pauses are checked before the disk. If the
 * metrics match no cause, the bottleneck is reported as unknown.
 */
package org.ackmark.bench.machine.limit;
