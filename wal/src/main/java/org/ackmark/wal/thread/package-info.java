/**
 * Ways for a thread to wait: on a futex, for another thread's end, and in spite of interrupts. This
 * package is internal, and depends on no other.
 */
package org.ackmark.wal.thread;
