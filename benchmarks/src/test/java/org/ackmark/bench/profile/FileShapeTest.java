package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.LongStream;
import org.ackmark.bench.scenario.Bursts;
import org.ackmark.results.judge.watch.FileFamily;
import org.ackmark.results.judge.watch.FileFamily.Calls;
import org.ackmark.results.judge.watch.Shape;
import org.ackmark.results.model.Latency;
import org.junit.jupiter.api.Test;

class FileShapeTest {
  private static final long MS = 1_000_000;
  private static final long MIB = 1 << 20;
  private static final long WATCHED_NS = 30_000 * MS;

  private static FileShape shape(long writes, long syncs, long bytes, boolean isLog, Shape traced) {
    Latency times = new Latency(1L, 1L, 1L, 1L, null);
    FileFamily family =
        new FileFamily(
            "f",
            "f",
            FileFamily.Kind.FILES,
            "vda",
            false,
            false,
            null,
            new Calls(writes, 0, 0, times, 1L, 1L),
            new Calls(syncs, 0, 0, times, 1L, 1L),
            List.of(),
            bytes,
            0,
            1,
            null,
            null,
            null,
            null,
            traced,
            List.of());
    return FileShape.of(family, WATCHED_NS, true, true, isLog);
  }

  @Test
  void shouldRepeatACheckpointAndLeaveAPauseAfterIt() {
    List<Shape.Burst> bursts =
        List.of(
            new Shape.Burst(14_500 * MS, 500 * MS, 100 * MIB, 5),
            new Shape.Burst(29_500 * MS, 400 * MS, 100 * MIB, 5));
    FileShape shape = shape(25_600, 10, 200 * MIB, false, new Shape(List.of(), bursts, 800, 2));
    assertEquals(new Bursts(15_000 * MS, 500 * MS, 10_875 * MS, 100), shape.bursts());
    assertEquals(
        List.of(256L << 10, 15_000 * MS), List.of(shape.bytesPerWriteBack(), shape.syncPeriodNs()));
  }

  @Test
  void shouldNotTakeEvenlySpacedLargeCommitsForBursts() {
    List<Shape.Burst> each =
        LongStream.range(0, 30)
            .mapToObj(i -> new Shape.Burst(i * 1_000 * MS, 16 * MS, (i == 0 ? 20 : 2) * MIB, 1))
            .toList();
    assertEquals(null, shape(30, 30, 78 * MIB, true, new Shape(List.of(), each, 0, 30)).bursts());
  }

  @Test
  void shouldKeepTheBurstsOfALogThatATimerSyncs() {
    List<Shape.Burst> one = List.of(new Shape.Burst(0, 2_000 * MS, 95 * MIB, 2));
    assertEquals(
        95,
        shape(100_000, 30, 100 * MIB, true, new Shape(List.of(), one, 0, 30)).bursts().percent());
  }

  @Test
  void shouldNotCollapseSteadySyncsIntoOneRound() {
    assertEquals(
        0,
        shape(6_000, 600, 600 * MIB, false, new Shape(List.of(), List.of(), 3_000, 1))
            .syncPeriodNs());
  }
}
