package org.ackmark.bench.trace;

/**
 * Models an open file description in a traced process. Duplicated and inherited file descriptors
 * share one instance, and therefore share the file offset. Not thread-safe.
 */
final class OpenFile {
  final Name name;

  /** The flags of open(2). */
  int flags;

  /** Whether the event of its open did not show the flags. */
  boolean flagsHidden;

  /** The offset of the next read or write, or {@link FileCall#UNKNOWN}. */
  long position;

  /** The last check whether it was deleted; null before the first. */
  DeletedFiles.Check lastCheck;

  OpenFile(Name name, int flags) {
    this.name = name;
    this.flags = flags;
  }

  /** Moves the position to the end of a range. */
  void moveBehind(long offset, long lengthBytes) {
    position = offset == FileCall.UNKNOWN ? FileCall.UNKNOWN : offset + lengthBytes;
  }
}
