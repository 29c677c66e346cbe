/**
 * Implements {@code ackmark crash}. The command selects the kinds of crash that this machine
 * supports, runs a test (called a lab) for each kind, and records the results.
 *
 * <pre>
 * CrashCommand ── CrashSession ── Labs, which selects tests from the subpackages:
 *   killed     kills the process that writes to a log
 *   simulated  simulates power loss on an in-memory disk
 *   power      simulates power loss and disk faults under a real file system
 *   driver     runs and kills a user's program
 * Supporting subpackages:
 *   cause      finds the missing sync that made a power loss test fail
 *   lab        generates the test records and verifies them after recovery
 * </pre>
 */
package org.ackmark.bench.crash;
