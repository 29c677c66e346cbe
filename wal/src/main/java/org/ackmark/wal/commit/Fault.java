package org.ackmark.wal.commit;

/**
 * Holds an exception that aborted a log operation and may have left the log's state inconsistent.
 * Once the field is set, the log starts no further operation, and {@link Progress} marks it as
 * permanently failed.
 *
 * <p>A handler assigns the field before it calls anything. The thread may have run out of stack or
 * heap, and an assignment needs neither.
 */
final class Fault {
  volatile Throwable thrown;
}
