package org.ackmark.quorum.register;

/**
 * A version tag that orders the writes to a replicated key. The write with the higher tag wins on
 * every replica. A tag is packed into a 63-bit version number. Its layout depends on the cluster's
 * protocol, which is either {@link Protocol#ABD} or last writer wins (LWW). ABD chooses a sequence
 * number higher than any that a read quorum holds. LWW uses the writer's clock.
 *
 * <pre>
 *   ABD   | sequence number (35 bits) | incarnation (16 bits) | writer number (12 bits) |
 *   LWW   | wall clock in microseconds (51 bits)              | writer number (12 bits) |
 * </pre>
 *
 * <p>Half of the ABD range would last only days for a key that is written without pause. So from
 * the sequence number 2<sup>34</sup> on, the count also takes the upper 12 bits of the incarnation.
 * That is enough for 100,000 writes a second to one key for 22 years.
 *
 * <p>Two writers never create the same tag, because their writer numbers differ. While a writer
 * runs, a counter prevents it from creating the same tag twice. With ABD, the writer's restart
 * count ({@link Incarnation}) also keeps tags unique across restarts. The count starts again after
 * 65,535 restarts, or after 16 in the upper half, so a tag can repeat only if a failed write has
 * stayed its key's newest for that many restarts of its writer. LWW relies on the clock for that
 * purpose, so it can repeat a tag if the clock is set back during a restart.
 *
 * @param version the packed form; 0 for {@link #NONE}
 */
public record Tag(long version) implements Comparable<Tag> {
  /** The tag of a key that was never written. */
  public static final Tag NONE = new Tag(0);

  /** The highest number of a writer. */
  public static final int MAX_WRITER = (1 << 12) - 1;

  /** The highest incarnation of a writer. */
  public static final int MAX_INCARNATION = (1 << 16) - 1;

  /** The highest sequence. */
  public static final long MAX_SEQUENCE = (1L << 35) - 1;

  /** The latest time that an LWW tag can hold: in the year 2041. */
  public static final long MAX_WALL_MICROS = (1L << 51) - 1;

  private static final int WRITER_BITS = 12;
  private static final int INCARNATION_BITS = 16;
  private static final int DENSE_INCARNATION_BITS = 4;

  /** Checks the sign. */
  public Tag {
    if (version < 0) {
      throw new IllegalArgumentException("version=" + version);
    }
  }

  /** Returns a tag of the ABD protocol. */
  public static Tag abd(long sequence, int incarnation, int writer) {
    require(sequence >= 1 && sequence <= MAX_SEQUENCE, "sequence", sequence);
    require(incarnation >= 0 && incarnation <= MAX_INCARNATION, "incarnation", incarnation);
    requireWriter(writer);
    return new Tag((sequence << INCARNATION_BITS | incarnation) << WRITER_BITS | writer);
  }

  /** Returns the writer's ABD tag with the next count. */
  Tag next(int incarnation, int writer) {
    int lowBits = WRITER_BITS + (isDense() ? DENSE_INCARNATION_BITS : INCARNATION_BITS);
    long count = (version >>> lowBits) + 1;
    require(count <= Long.MAX_VALUE >>> lowBits, "count", count);
    return new Tag(count << lowBits | abd(1, incarnation, writer).version & (1L << lowBits) - 1);
  }

  /** Whether an ABD tag lies in the upper half of the range. */
  boolean isDense() {
    return sequence() > MAX_SEQUENCE / 2;
  }

  /** Returns a tag of the LWW protocol. */
  public static Tag lww(long wallMicros, int writer) {
    require(wallMicros >= 1 && wallMicros <= MAX_WALL_MICROS, "wallMicros", wallMicros);
    requireWriter(writer);
    return new Tag(wallMicros << WRITER_BITS | writer);
  }

  private static void requireWriter(int writer) {
    require(writer >= 0 && writer <= MAX_WRITER, "writer", writer);
  }

  private static void require(boolean valid, String name, long value) {
    if (!valid) {
      throw new IllegalArgumentException(name + "=" + value);
    }
  }

  /** The number of the writer, in both layouts. */
  public int writer() {
    return (int) version & MAX_WRITER;
  }

  /** The writer's incarnation; only for ABD tags in the lower half of the range. */
  public int incarnation() {
    return (int) (version >>> WRITER_BITS) & MAX_INCARNATION;
  }

  /** The sequence; only for ABD tags. */
  public long sequence() {
    return version >>> (WRITER_BITS + INCARNATION_BITS);
  }

  /** The time in microseconds since 1970; only for LWW tags. */
  public long wallMicros() {
    return version >>> WRITER_BITS;
  }

  /** Whether a replica that holds this tag would replace it with {@code other}. */
  public boolean isOlderThan(Tag other) {
    return version < other.version;
  }

  @Override
  public int compareTo(Tag other) {
    return Long.compare(version, other.version);
  }
}
