/**
 * Names what held a result back, from what was measured beside it.
 *
 * <pre>
 *   MachineWatch ── PauseMeter, the kernel's counters ──&gt; MachineUse ─┐
 *   the log's calls to the device ──────────────────────&gt; LogUse ─────┼─&gt; Limits ── DeviceLimit
 *   what the slowest commits waited for ────────────────&gt; SlowCommits ┘
 * </pre>
 *
 * <p>A pause makes a sync look long, so the machine and the JVM are examined before the device.
 * Where the measurements fit no cause, the limit is unknown.
 */
package org.ackmark.bench.machine.limit;
