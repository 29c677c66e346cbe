/**
 * Describes and opens the log under test. Every command that benchmarks or crash-tests a log
 * describes it with a {@link org.ackmark.bench.subject.LogSpec}. {@code LogFiles} prepares the
 * log's directory, {@code MeasuredLog} passes the description to the benchmark JVM, and {@code
 * OpenedLog} opens the log in that JVM.
 */
package org.ackmark.bench.subject;
