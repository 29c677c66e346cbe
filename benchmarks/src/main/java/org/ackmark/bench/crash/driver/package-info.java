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
 * <p>With the {@code KeyProtocol} a driver acknowledges operations on keys, and lists the keys that
 * exist after a crash. With the {@code CommandProtocol} it is a few commands and their exit codes.
 * Everything else works as for logs: {@code DriverKills} kills it, and the package {@code power}
 * cuts its power. {@code CostTrial} times its commits without a crash.
 */
package org.ackmark.bench.crash.driver;
