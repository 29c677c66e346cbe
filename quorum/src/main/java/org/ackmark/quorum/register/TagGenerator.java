package org.ackmark.quorum.register;

/**
 * Generates the version tags that order one coordinator's writes. Each tag is higher than all tags
 * generated since the coordinator started, for any key. Two concurrent writes therefore get
 * different tags, even if both read the same current tag from the replicas. Thread-safe.
 */
final class TagGenerator {
  private final int writer;
  private final int incarnation;
  private long last; // guarded by this; a sequence or a time

  TagGenerator(int writer, int incarnation) {
    this.writer = writer;
    this.incarnation = incarnation;
  }

  /** Returns a tag above {@code highest}, by counting. */
  synchronized Tag above(Tag highest) {
    last = Math.max(last, highest.sequence()) + 1;
    return Tag.abd(last, incarnation, writer);
  }

  /** Returns a tag with this time, or a slightly later one if the time was already used. */
  synchronized Tag at(long wallMicros) {
    last = Math.max(last + 1, wallMicros);
    return Tag.lww(last, writer);
  }
}
