/**
 * Crashes programs in any language, through a driver that the user writes.
 *
 * <pre>
 * Driver ── prepare, run, check ──▶ DriverProcess: in its own namespaces, killed as a whole
 *                                      │ TimedLines: its output, with the time of each line
 *                                      ▼
 *                                   OperationHistory ── ContentChecker ──▶ StateVerdict
 * </pre>
 *
 * <p>A driver acknowledges operations on keys, and lists the keys that exist after a crash.
 * Everything else works as for logs: {@code DriverKills} kills it, and the package {@code power}
 * cuts its power. {@code CostTrial} times its commits without a crash.
 */
package org.ackmark.bench.crash.driver;
