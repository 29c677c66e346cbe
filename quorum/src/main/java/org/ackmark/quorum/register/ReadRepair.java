package org.ackmark.quorum.register;

/** The read repair modes, which determine how a quorum read updates stale replicas. */
public enum ReadRepair {
  /** No repair. A later read may return an older value. */
  NONE,
  /**
   * Sends the newer value to stale replicas without waiting. A later read may still return an older
   * value, but for a shorter time.
   */
  ASYNC,
  /**
   * Sends the newer value to the stale replicas among those that answered, and waits until W of the
   * answering replicas hold it, or all of them if they are fewer. If R &gt;= W, later reads return
   * nothing older. In return, the read fails when a repair is lost, although a quorum has answered.
   */
  BLOCKING,
  /**
   * Sends the value to every replica not known to hold it, and waits until W replicas hold it.
   * Costs nothing if W replicas are already known to hold it. {@link Protocol#ABD} requires this.
   */
  WRITE_BACK
}
