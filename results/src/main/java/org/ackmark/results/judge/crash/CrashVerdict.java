package org.ackmark.results.judge.crash;

/** The verdict of a crash test on whether a log lost more data than its guarantee allows. */
public enum CrashVerdict {
  /** It lost no more than its guarantee allows, in any state. */
  KEPT,
  /**
   * A state lost more than allowed, or recovery went wrong. The log's benchmark results are void.
   */
  BROKEN,
  /** The log guarantees nothing for this kind of crash, so any loss is allowed. */
  NO_PROMISE,
  /** It was tested, but under conditions that might not have revealed a loss. */
  NOT_JUDGED,
  SKIPPED;

  boolean needsReason() {
    return this == BROKEN || this == NOT_JUDGED || this == SKIPPED;
  }
}
