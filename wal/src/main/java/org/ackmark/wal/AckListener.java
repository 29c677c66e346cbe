package org.ackmark.wal;

import java.io.IOException;

/**
 * A callback that is invoked once, when a log record reaches the requested durability level or can
 * no longer reach it.
 *
 * <p>Each log has one <em>completion thread</em>, which runs its listeners. Listeners that wait for
 * the same durability level run in LSN order. Listeners do not delay commits, because other threads
 * can write and sync while a listener runs.
 *
 * <p>In the group commit variants, the completion thread may perform the next sync itself. It first
 * calls all pending listeners, so that the sync covers any records that they append. If calling the
 * listeners takes longer than a sync, another thread performs the sync instead. In the variants
 * that acknowledge before a sync, it likewise writes those records, unless the listeners take over
 * 2 ms, or the write would wait for a sync or for the next segment.
 *
 * <p>If the listeners of recent groups made another thread commit again at once, as with an event
 * loop, the completion thread may also wait for those commits and sync them. A listener that is
 * added during a sync of this thread runs after that sync, even if its record is durable already.
 *
 * <p>A listener may call every method of the log. It should not block, because every later listener
 * waits for it. An exception thrown by a listener goes to the completion thread's
 * uncaught-exception handler and the next listener runs as usual. {@link Wal#close} completes every
 * listener before it returns.
 */
@FunctionalInterface
public interface AckListener {
  /**
   * Called once.
   *
   * @param lsn the record's LSN
   * @param failure null when the record reached the level; otherwise the cause of the failure
   */
  void completed(long lsn, IOException failure);

  /**
   * A non-blocking listener that only sets a flag or hands work to another thread. The log may call
   * it before other listeners, on any thread that advances a watermark, while holding internal
   * locks. The listener must therefore not append or block; a log call that would block throws
   * {@link IllegalStateException}. Use this type to avoid waking the completion thread when the
   * listener wakes another thread anyway.
   */
  @FunctionalInterface
  interface Brief extends AckListener {}
}
