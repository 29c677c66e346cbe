package org.ackmark.bench.crash.simulated;

import java.util.SplittableRandom;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.TestedLog;

/**
 * The record sizes and counts for one simulated crash test. Most tests use small records. Some use
 * a few huge records, which must be written, synced and copied in parts. Others keep many tiny
 * records in flight. Immutable.
 *
 * @param valueBytes the maximum size of an ordinary value
 * @param largeBytes the maximum size of the occasional large value; 0 disables large values
 * @param incarnations the maximum number of cycles in which the log is opened, written to, and then
 *     crashed or closed
 * @param records the maximum number of records written in one cycle
 * @param shortened whether a cycle may write fewer records than the maximum, with writer threads
 *     that use the log in more demanding ways
 * @param rarer the factor by which the frequency of simulated crashes is reduced, for tests in
 *     which each crash takes long to check
 */
record RecordSizes(
    int valueBytes,
    int largeBytes,
    long segmentBytes,
    int incarnations,
    int records,
    boolean shortened,
    int rarer) {
  private static final int EXTREME_IN = 16; // one in this many tests, for each extreme
  private static final RecordSizes HUGE = new RecordSizes(1 << 20, 0, 4 << 20, 1, 12, false, 20);
  private static final int TINY_BYTES = 2;
  private static final int CROWD = 500;

  private static final int INCARNATIONS = 3;
  private static final int RECORDS = 160; // some segments; more tests find more than longer ones
  // 400 soon fills the buffer and the segments
  private static final int[] VALUE_BYTES = {64, 64, 400};

  /** Returns a random scale for a log from {@link SimulatedLab#small}. */
  static RecordSizes any(TestedLog small, SplittableRandom random) {
    return switch (random.nextInt(EXTREME_IN)) {
      case 0 -> HUGE;
      case 1 -> new RecordSizes(TINY_BYTES, 0, small.options().segmentBytes(), 1, CROWD, false, 5);
      default -> usual(small, random);
    };
  }

  static RecordSizes usual(TestedLog small, SplittableRandom random) {
    return new RecordSizes(
        VALUE_BYTES[random.nextInt(VALUE_BYTES.length)],
        random.nextBoolean() ? SimulatedLab.LARGE_BYTES : 0,
        small.options().segmentBytes(),
        INCARNATIONS,
        RECORDS,
        true,
        1);
  }

  RecordScript script(long seed) {
    return new RecordScript(seed, valueBytes, largeBytes);
  }

  TestedLog log(TestedLog small) {
    return TestedLog.of(small.options().withSegmentBytes(segmentBytes));
  }

  /** Returns the largest number of records that wait for a callback; it may exceed the buffer. */
  int outstanding(SplittableRandom random) {
    return shortened && random.nextBoolean() ? 16 : 400;
  }

  long records(SplittableRandom random) {
    return !shortened || random.nextBoolean()
        ? records
        : (long) Math.pow(records, random.nextDouble());
  }
}
