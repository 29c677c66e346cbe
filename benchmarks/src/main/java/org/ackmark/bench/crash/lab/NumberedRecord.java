package org.ackmark.bench.crash.lab;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * A record that says which records must precede it, so that a recovery can be checked without
 * knowing how appends overlapped. Its bytes are a mark, both numbers, a check of them, and random
 * bytes from the script. Saved crash states depend on this format.
 *
 * @param number counts the appends from 1, in the order in which they began
 * @param after all appends up to this number had returned when this one began
 */
public record NumberedRecord(long number, long after) {
  public static final int HEADER_BYTES = 4 * Integer.BYTES;
  public static final int MIN_BYTES = 2 * HEADER_BYTES;

  /**
   * The last 16 bytes of a record are unique, and so are those at each multiple of this before
   * them.
   */
  public static final int UNIQUE_EVERY_BYTES = 2048;

  private static final int MARK = 0xAC6B4D52;

  /** The source of all other bytes: generating them would take longer than a recovery. */
  private static final byte[] FILLING = new byte[1 << 20];

  static {
    new SplittableRandom(MARK).nextBytes(FILLING);
  }

  /** Stretches the range of sizes, so that some records have exactly the largest. */
  private static final double STRETCH = 1.1;

  /** Returns the record whose header is at this index of a big-endian buffer, if there is one. */
  public static Optional<NumberedRecord> at(ByteBuffer bytes, int index) {
    if (bytes.limit() - index < HEADER_BYTES || bytes.getInt(index) != MARK) {
      return Optional.empty();
    }
    ByteBuffer header = bytes.slice(index, HEADER_BYTES).position(Integer.BYTES);
    NumberedRecord record = new NumberedRecord(header.getInt(), header.getInt());
    return header.getInt() == record.check() ? Optional.of(record) : Optional.empty();
  }

  private int check() {
    return new SplittableRandom((number << Integer.SIZE) | after).nextInt();
  }

  ByteBuffer encode(RecordScript script, int generation) {
    SplittableRandom random = script.random(number, generation);
    int sizeBytes = sizeBytes(script, number, random);
    int from = random.nextInt(FILLING.length - sizeBytes + 1);
    ByteBuffer record = ByteBuffer.wrap(Arrays.copyOfRange(FILLING, from, from + sizeBytes));
    for (int end = sizeBytes; end >= MIN_BYTES; end -= UNIQUE_EVERY_BYTES) {
      record
          .putLong(end - Long.BYTES, random.nextLong())
          .putLong(end - 2 * Long.BYTES, random.nextLong());
    }
    return record
        .putInt(MARK)
        .putInt(Math.toIntExact(number))
        .putInt((int) after)
        .putInt(check())
        .clear();
  }

  static int sizeBytes(RecordScript script, long number, SplittableRandom random) {
    int minBytes = script.valueBytes();
    int maxBytes = Math.max(minBytes, script.largeBytes());
    if (number <= script.edgeEnd()) {
      return Math.clamp(script.edgeBytes() - (number - 1) * maxBytes, minBytes, maxBytes);
    }
    double share = random.nextDouble();
    return (int)
        Math.min(
            maxBytes,
            minBytes * StrictMath.pow((double) maxBytes / minBytes, STRETCH * share * share));
  }
}
