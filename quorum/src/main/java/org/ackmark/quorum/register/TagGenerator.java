package org.ackmark.quorum.register;

import java.util.HashMap;
import java.util.Map;
import org.ackmark.wal.store.Bytes;

/**
 * Generates the version tags that order one coordinator's writes. Each tag is higher than all tags
 * generated for its key since the coordinator started. Two concurrent writes therefore get
 * different tags, even if both read the same current tag from the replicas. Thread-safe.
 */
final class TagGenerator {
  /** Keys share so many counters, which bounds the memory and keeps each counter slow. */
  private static final int STRIPES = 4096;

  private final int writer;
  private final int incarnation;

  // guarded by this
  private final long[] lastOfStripe = new long[STRIPES];
  private final Map<Bytes, Long> lastOfKey = new HashMap<>(); // keys in the dense range
  private long lastMicros;

  TagGenerator(int writer, int incarnation) {
    this.writer = writer;
    this.incarnation = incarnation;
  }

  /** Returns a tag above {@code highest}. A key near the end of its range uses up no other's. */
  synchronized Tag above(Bytes key, Tag highest) {
    int stripe = Math.floorMod(key.hashCode(), STRIPES);
    long last = lastOfKey.getOrDefault(key, lastOfStripe[stripe]);
    Tag next = new Tag(Math.max(last, highest.version())).next(incarnation, writer);
    if (next.isDense()) {
      lastOfKey.put(key, next.version());
    } else {
      lastOfStripe[stripe] = next.version();
    }
    return next;
  }

  /** Returns a tag with this time, or a slightly later one if the time was already used. */
  synchronized Tag at(long wallMicros) {
    lastMicros = Math.max(lastMicros + 1, wallMicros);
    return Tag.lww(lastMicros, writer);
  }
}
