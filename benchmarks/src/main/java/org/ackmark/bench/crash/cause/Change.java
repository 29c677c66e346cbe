package org.ackmark.bench.crash.cause;

import org.ackmark.bench.trace.FileCall;
import org.ackmark.bench.trace.FileCall.Kind;

/**
 * The effect of one system call on a file's content, size or name.
 *
 * @param offset file offset of the first byte written; also set for a write in append mode
 * @param sizeBefore size of the file before the call
 * @param durableNs the time at which a sync made the change durable, or {@link #NEVER}
 */
record Change(FileCall call, long offset, long sizeBefore, long durableNs) {
  static final long NEVER = Long.MAX_VALUE;

  long file() {
    return call.file();
  }

  long startNs() {
    return call.startNs();
  }

  /** Returns the byte after the last that a write changes. */
  long end() {
    return offset + call.length();
  }

  boolean is(Kind kind) {
    return call.kind() == kind;
  }

  boolean isOfName() {
    return !is(Kind.WRITE) && !is(Kind.TRUNCATE);
  }

  /** Returns whether it gives an existing file a new name. */
  boolean publishes() {
    return is(Kind.RENAME) || is(Kind.LINK);
  }

  boolean removesName() {
    return is(Kind.UNLINK) || is(Kind.RMDIR);
  }

  boolean shortens() {
    return is(Kind.TRUNCATE) && call.length() < sizeBefore;
  }

  /** Returns the name that it adds or removes, or under which it changes the file. */
  String name() {
    return publishes() ? call.newPath() : call.path();
  }

  /** Returns whether it had begun at a time, and no finished sync covered it. */
  boolean isUnsyncedAt(long atNs) {
    return startNs() < atNs && durableNs > atNs;
  }
}
