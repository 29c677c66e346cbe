package org.ackmark.wal;

import java.io.IOException;

/**
 * Called once, when a record has reached the level that was asked for or can no longer reach it.
 *
 * <p>Listeners run on the log's <em>completion thread</em>, one per log, in LSN order per level.
 * They do not delay commits: other threads write and sync while a listener runs. (In the group
 * variants the completion thread may also sync, after it has called all listeners and they have
 * appended their next records; another thread takes over if this takes longer than a sync.)
 *
 * <p>A listener may call every method of the log. It should not block, because every later listener
 * waits for it. Whatever it throws goes to the completion thread's uncaught-exception handler and
 * the next listener runs as usual. {@link Wal#close} completes every listener before it returns.
 */
@FunctionalInterface
public interface AckListener {
  /**
   * Called once.
   *
   * @param lsn the record's LSN
   * @param failure null when the record reached the level; otherwise why it can't
   */
  void completed(long lsn, IOException failure);

  /**
   * A listener that only sets a flag or hands something to another thread. The log may call it on
   * any thread that moves a watermark, before other listeners, and while that thread holds locks of
   * the log. It must therefore not append to the log or wait for anything; a call of the log that
   * would have to wait is refused with an {@link IllegalStateException}. This saves waking the
   * completion thread when the listener wakes another thread anyway.
   */
  @FunctionalInterface
  interface Brief extends AckListener {}
}
