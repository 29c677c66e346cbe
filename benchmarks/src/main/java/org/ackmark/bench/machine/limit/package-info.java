/**
 * Gathers the evidence that {@link org.ackmark.results.judge.limit.Bottleneck} judges. {@code
 * MachineWatch} records pauses and kernel counters, and {@code Attribution} counts what the slowest
 * commits waited for.
 */
package org.ackmark.bench.machine.limit;
