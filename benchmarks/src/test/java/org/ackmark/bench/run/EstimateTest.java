package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.engine.DiskSpeed;
import org.ackmark.bench.profile.Point;
import org.ackmark.bench.profile.Profile;
import org.ackmark.bench.profile.ProfileReader;
import org.ackmark.bench.run.Estimate.CostModel;
import org.junit.jupiter.api.Test;

class EstimateTest {
  private static final CostModel COST =
      new CostModel(1_000_000_000L, 500_000_000L, 64L << 20, 3_000_000_000L, 1_000_000);

  @Test
  void countsWhatComesBeforeAndAfterTheMeasuredTime() {
    Estimate estimate = estimate("log.preallocation=recycled");
    // start 1 s + fill 48 MiB at 64 MiB/s + warm-up 1.5 s + 1 s + settle 0.5 s, and two probes
    assertEquals(4_750_000_000L + 2 * 3_000_000_000L, estimate.timeNs());
    // 256 MiB, as much to warm up, 16 MiB beside, segments for 192 MiB and five more, two probes
    assertEquals((528L << 20) + (272L << 20) + 2_000_000, estimate.maxBytes());
  }

  @Test
  void countsNoFillingWhereSegmentsGrow() {
    Estimate estimate = estimate("log.preallocation=append");
    assertEquals(4_000_000_000L + 2 * 3_000_000_000L, estimate.timeNs());
    assertEquals((528L << 20) + 2_000_000, estimate.maxBytes());
  }

  @Test
  void countsRecycledSegmentsOnce() {
    assertEquals(
        (528L << 20) + 1_000_000,
        estimate("sync", List.of("blocks=2")).maxBytes() - estimate("blocks=1").maxBytes());
  }

  @Test
  void countsZerosAsWellAsRecords() {
    assertEquals(
        ((2 * 512L + 16 + 48) << 20) + 2_000_000,
        estimate("log.preallocation=zero-filled").maxBytes());
  }

  @Test
  void countsNoPagesOfSyncsForALogWithoutThem() {
    Estimate estimate = estimate("buffered", List.of("blocks=1", "log.preallocation=append"));
    assertEquals((336L << 20) + 2_000_000, estimate.maxBytes());
  }

  @Test
  void countsTheBackgroundWriter() {
    assertEquals(
        (long) (2.5 * (32L << 20)),
        estimate("workloads.backgroundWriter=32MiB/s").maxBytes()
            - estimate("workloads.backgroundWriter=off").maxBytes());
  }

  @Test
  void countsNoBytesOfALogWithoutFiles() {
    assertEquals(2_000_000, estimate("memory", List.of("blocks=1")).maxBytes());
  }

  private static Estimate estimate(String override) {
    return estimate("sync", List.of("blocks=1", override));
  }

  private static Estimate estimate(String variant, List<String> overrides) {
    List<String> all =
        new ArrayList<>(List.of("observation.warmUp=1500ms", "observation.bytes=256MiB"));
    all.addAll(overrides);
    Profile quick = ProfileReader.read("quick", all).onlyVariants(List.of(variant));
    Point first = quick.points().getFirst();
    return Estimate.of(
        quick,
        JvmReuse.of(quick, List.of()),
        Schedule.of(List.of(first), quick.blocks(), 1),
        COST,
        DiskSpeed.TYPICAL);
  }
}
