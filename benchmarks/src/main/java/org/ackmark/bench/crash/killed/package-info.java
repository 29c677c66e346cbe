/**
 * Tests process crashes, in which data already written to the kernel survives and all other data is
 * lost.
 *
 * <pre>
 * VictimProcess ── VictimTask ──▶ Victim (another JVM): recovers a log, reports its content, writes
 *       ▲                            │
 *       └───── acknowledgements ─────┘ each is sent at once; the kernel keeps what is in a pipe
 * </pre>
 *
 * <p>{@code KillLab} kills such victims. The JVM that recovers a log is also the next victim, so a
 * crash costs only one start. {@code VictimRunner} runs victims for the package {@code power}, and
 * collects their {@code AcknowledgementTimes}.
 */
package org.ackmark.bench.crash.killed;
