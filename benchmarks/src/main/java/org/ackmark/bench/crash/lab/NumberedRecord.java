package org.ackmark.bench.crash.lab;

import java.nio.ByteBuffer;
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

  private static final int MARK = 0xAC6B4D52;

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
    byte[] bytes = new byte[sizeBytes(script, random)];
    ByteBuffer record = ByteBuffer.wrap(bytes);
    record.putInt(MARK).putInt(Math.toIntExact(number)).putInt((int) after).putInt(check());
    while (record.remaining() > Long.BYTES) {
      record.putLong(random.nextLong());
    }
    return record.putLong(bytes.length - Long.BYTES, random.nextLong()).clear();
  }

  static int sizeBytes(RecordScript script, SplittableRandom random) {
    int minBytes = script.valueBytes();
    int maxBytes = Math.max(minBytes, script.largeBytes());
    double share = random.nextDouble();
    return (int)
        Math.min(
            maxBytes,
            minBytes * StrictMath.pow((double) maxBytes / minBytes, STRETCH * share * share));
  }
}
