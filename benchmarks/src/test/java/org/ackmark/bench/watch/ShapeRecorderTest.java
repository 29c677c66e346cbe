package org.ackmark.bench.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.ackmark.results.judge.watch.Shape;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShapeRecorderTest {
  private static final long MS = 1_000_000;

  private final ShapeRecorder recorder = new ShapeRecorder();

  @ParameterizedTest
  @ValueSource(ints = {20, 600})
  void shouldFindBurstsAboveATrickle(int seconds) {
    for (long ms = 0; ms < 1_000L * seconds; ms++) {
      recorder.wrote(ms * MS, ms % 10_000 >= 3_000 && ms % 10_000 < 3_500 ? 200_000 : 500);
    }
    List<Shape.Burst> bursts = recorder.result(1_000 * MS * seconds).bursts();
    assertEquals(seconds / 10, bursts.size());
    assertEquals(3_000.0 * MS, (double) bursts.getFirst().startNs(), 130.0 * MS);
    assertEquals(500.0 * MS, (double) bursts.getFirst().lengthNs(), 130.0 * MS);
    assertEquals(100e6, (double) bursts.getFirst().writtenBytes(), 1e6);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 50, 5_000})
  void shouldSeeNoBurstInRandomCommits(int perSecond) {
    SplittableRandom random = new SplittableRandom(perSecond);
    for (double ns = 0; ns < 30e9; ns += random.nextExponential() * 1e9 / perSecond) {
      recorder.wrote((long) ns, 8192);
      recorder.synced((long) ns, (long) ns + 1_000, 8192);
    }
    assertEquals(List.of(), recorder.result(30_000 * MS).bursts());
  }

  @Test
  void shouldKeepARareLargeSyncAndCountRoundsOfSyncs() {
    LongStream.of(0, 100, 120, 1 << 24).forEach(bytes -> recorder.synced(0, MS, bytes));
    recorder.synced(900 * MS, 901 * MS, 110);
    Shape shape = recorder.result(1_000 * MS);
    assertEquals(
        List.of(
            new Shape.SizeClass(0, 1),
            new Shape.SizeClass(110, 3),
            new Shape.SizeClass(1 << 24, 1)),
        shape.syncSizes());
    assertEquals(2, shape.syncGroups());
  }
}
