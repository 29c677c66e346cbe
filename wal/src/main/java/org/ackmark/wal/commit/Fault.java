package org.ackmark.wal.commit;

/**
 * Holds an exception that aborted a log operation and may have left the log's state inconsistent.
 * Once an exception is stored here, the log starts no further operation, and {@link Progress} marks
 * the log as permanently failed.
 *
 * <p>A catch block must store the exception by assigning this class's field directly, before it
 * calls any method. Unlike a method call, an assignment works even if the thread has run out of
 * stack or heap.
 */
final class Fault {
  volatile Throwable thrown;
}
