/**
 * Crash-tests programs written in any language, through a user-supplied driver script.
 *
 * <pre>
 * Driver ── Protocol ── DriverCalls ──▶ DriverProcess: in its own namespaces, killed as a whole
 *                                          │ TimedLines: its output, with the time of each line
 *                                          ▼
 *                                       OperationHistory ── ContentChecker ──▶ StateVerdict
 * </pre>
 *
 * <p>There are two protocols. With {@code KeyProtocol}, the driver prints an acknowledgement for
 * each key-value operation, and lists the keys that exist after a crash. With {@code
 * CommandProtocol}, the driver consists of a few shell commands, whose exit codes report success or
 * failure.
 *
 * <p>A driver is crashed in the same ways as a write-ahead log: {@code DriverKills} kills its
 * processes, and the {@code power} package simulates power loss. {@code CostBlocks} measures the
 * driver's commit throughput and latency without a crash.
 */
package org.ackmark.bench.crash.driver;
