/**
 * Tests process crashes, in which data already written to the kernel survives and all other data is
 * lost.
 *
 * <pre>
 * VictimProcess ── VictimTask ──▶ Victim (another JVM): recovers a log, reports its content, writes
 *       ▲                            │
 *       └───── acknowledgements ─────┘ sent immediately, through a pipe that outlives the victim
 * </pre>
 *
 * <p>A victim is a child JVM that writes to logs until {@code KillLab} kills it. The JVM that then
 * recovers the logs becomes the next victim, so each crash needs only one JVM start. {@code
 * VictimRunner} runs the same child JVMs for the power loss tests, and records when each record was
 * acknowledged ({@code AcknowledgementTimes}).
 */
package org.ackmark.bench.crash.killed;
