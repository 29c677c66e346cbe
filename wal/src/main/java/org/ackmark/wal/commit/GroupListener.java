package org.ackmark.wal.commit;

import org.ackmark.wal.AckListener;

/**
 * An acknowledgement listener that can do the work of the listeners after it together with its own.
 * It can't learn from a watermark how many will succeed, because a failure of the log revokes every
 * level below {@code SYNCED}.
 */
public interface GroupListener extends AckListener {
  /**
   * May be called just before {@link #completed}, on the same thread. The records up to {@code
   * lastLsn} have reached this listener's level, and their pending listeners for that level will
   * succeed even if the log fails meanwhile. Must neither block nor throw.
   */
  void beginsGroup(long lastLsn);
}
