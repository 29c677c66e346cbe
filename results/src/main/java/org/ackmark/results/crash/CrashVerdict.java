package org.ackmark.results.crash;

/** Whether a log lost more than it promises. */
public enum CrashVerdict {
  /** It lost no more than it promises, in any state. */
  KEPT,
  /**
   * A state lost more than promised, or recovery went wrong. The log's benchmark results are void.
   */
  BROKEN,
  /** The log promises nothing for this kind of crash, so any loss is allowed. */
  NO_PROMISE,
  /** It was tested, but under conditions that might not have revealed a loss. */
  NOT_JUDGED,
  SKIPPED;

  boolean needsReason() {
    return this == BROKEN || this == NOT_JUDGED || this == SKIPPED;
  }
}
