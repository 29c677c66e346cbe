package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class RecordSizesTest {
  private static final long LIFETIMES = 200;
  private static final long COPIED_AT_ONCE_BYTES = 1 << 20; // by a recovery
  private static final long SYNCED_AT_ONCE_BYTES = 4 << 20; // of a snapshot

  private final TestedLog small = SimulatedLab.small(TestedLog.of(WalOptions.of(Variant.GROUP)));
  private final List<RecordSizes> scales =
      LongStream.range(0, LIFETIMES)
          .mapToObj(seed -> RecordSizes.any(small, new SplittableRandom(seed)))
          .toList();

  /** Work that is done in parts can go wrong between two of them. */
  @Test
  void shouldGiveSomeLogsMoreThanTheyHandleAtOnce() {
    List<RecordSizes> huge =
        scales.stream().filter(scale -> scale.valueBytes() >= COPIED_AT_ONCE_BYTES).toList();
    assertTrue(huge.size() > LIFETIMES / 50 && huge.size() < LIFETIMES / 8, "huge=" + huge.size());

    List<Long> snapshots =
        LongStream.range(0, 4).map(seed -> snapshotBytes(huge.getFirst(), seed)).boxed().toList();
    assertTrue(
        snapshots.stream().filter(bytes -> bytes > SYNCED_AT_ONCE_BYTES).count() >= 2,
        "snapshotBytes=" + snapshots);
  }

  @Test
  void shouldGiveSomeLogsRecordsThatFillASegment() {
    assertTrue(scales.stream().anyMatch(s -> s.largeBytes() > s.segmentBytes() / 2));
  }

  private static long snapshotBytes(RecordSizes scale, long seed) {
    return scale.script(seed).stateAfter(scale.records()).values().stream()
        .mapToLong(value -> value.sizeBytes())
        .sum();
  }

  /**
   * A log has a slot for each waiting record, and a buffer for its bytes: either may run out first.
   */
  @Test
  void shouldGiveSomeLogsMoreRecordsThanSlots() {
    int places = small.options().bufferBytes() / 64;
    assertTrue(
        scales.stream()
            .anyMatch(s -> s.records() > places && s.script(1).record(1).remaining() <= 16));
  }
}
