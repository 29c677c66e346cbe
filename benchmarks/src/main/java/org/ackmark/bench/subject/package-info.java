/**
 * The log under test: which log it is, how it is opened, and which files it needs. Every feature
 * that measures or crashes a log describes it with a {@link org.ackmark.bench.subject.LogSpec}.
 * LogFiles prepares its directory, MeasuredLog passes it to the measuring JVM, and OpenedLog opens
 * it there.
 */
package org.ackmark.bench.subject;
