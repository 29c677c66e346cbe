package org.ackmark.bench.measure;

import static org.ackmark.bench.measure.UsageMeterTest.assignment;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.wal.Variant;
import org.junit.jupiter.api.Test;

class ByteLimitTest {
  private static final long MIB = 1 << 20;

  private final ByteLimit measured = limit(assignment(Variant.SYNC, 0, null), false);

  @Test
  void shouldNotLetTheDeviceWriteMoreThanTheLimit() {
    assertFalse(measured.isReached(13 * MIB, () -> 63 * MIB));
    assertTrue(measured.isReached(13 * MIB, () -> 64 * MIB));
  }

  @Test
  void shouldNotRunOnWhereTheDeviceLagsOrCountsNothing() {
    assertTrue(measured.isReached(64 * MIB, () -> 0));
  }

  @Test
  void shouldNotEndBeforeThereAreCommitsForAPercentile() {
    assertFalse(measured.isReached(999 * 1024, () -> 500 * MIB));
    assertTrue(measured.isReached(1_000 * 1024, () -> 500 * MIB));
  }

  @Test
  void shouldNotCutTheWarmUpOfLoneCommitsToAFifth() {
    ByteLimit warmUp = limit(assignment(Variant.SYNC, 0, null), true);
    assertFalse(warmUp.isReached(12 * MIB, () -> 60 * MIB));
    assertTrue(warmUp.isReached(12 * MIB, () -> 64 * MIB));
  }

  @Test
  void shouldNotCutTheWindowOfAFastDiskButKeepASmallCap() {
    assertEquals(0, measured.outlastingAFastDisk().minNs());
    Assignment standard = assignment(Variant.SYNC, 0, null).withBytes(768 * MIB);
    assertEquals(200_000_000, limit(standard, false).outlastingAFastDisk().minNs());
  }

  @Test
  void shouldNotOverflowWithoutALimit() {
    Assignment byHand = Assignment.byHand("sync", "none", "data", 1024, 1, 0, 0, 0);
    assertFalse(limit(byHand, true).isReached(1L << 50, () -> 1L << 52));
  }

  private static ByteLimit limit(Assignment assignment, boolean warmingUp) {
    return ByteLimit.of(assignment, assignment.log().spec(), warmingUp);
  }
}
