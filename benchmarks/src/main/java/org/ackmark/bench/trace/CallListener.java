package org.ackmark.bench.trace;

/**
 * Receives traced system calls in chronological order. Its methods are never called concurrently.
 */
interface CallListener {
  /**
   * Takes a call that has returned.
   *
   * @param file null if the call concerns no single file
   */
  void returned(FileCall call, Inode file);

  /** Notes that a sync has begun: of the file with this number, or of many files if it is 0. */
  default void syncBegan(long file, long ns) {}

  /** Notes that a file has lost a name without a call on it, as by a rename of another. */
  default void displaced(long file, long ns) {}

  /** Notes that a write or a sync begins on a descriptor that is known. */
  default void used(int thread, DescriptorTable table, int descriptor, long ns) {}
}
