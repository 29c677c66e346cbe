/**
 * Finds the bottleneck of a result from the measurements taken beside it.
 *
 * <pre>
 *   MachineWatch ── PauseMeter, the kernel's counters ──&gt; MachineUse ─┐
 *   the log's calls to the device ──────────────────────&gt; LogUse ─────┼─&gt; Limits ── DeviceLimit
 *   Attribution of the slowest commits ─────────────────&gt; SlowCommits ┘
 * </pre>
 *
 * <p>A pause makes a sync look long, so the machine and the JVM are examined before the device.
 * Where the measurements fit no cause, the limit is unknown.
 */
package org.ackmark.bench.machine.limit;
