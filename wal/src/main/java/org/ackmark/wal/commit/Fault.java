package org.ackmark.wal.commit;

/**
 * What was thrown in the middle of a step of the log, and may have left its state half changed.
 * From the assignment on the log does no further step, and {@link Progress} fails it for good.
 *
 * <p>A handler assigns the field before it calls anything. The thread may have run out of stack or
 * heap, and an assignment needs neither.
 */
final class Fault {
  volatile Throwable thrown;
}
