package org.ackmark.bench.crash.step;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import org.ackmark.bench.trace.pause.SystemCall;
import org.junit.jupiter.api.Test;

class StepSampleTest {
  private final StepSample sample = new StepSample(2);

  private boolean takes(SystemCall call, String path) {
    return sample.takes(
        new Step(call, path, true, 0, 0), new Step(SystemCall.FSYNC, path, true, 1, 0));
  }

  @Test
  void shouldThinOutACommitButNotTheRareCallAfterIt() {
    assertEquals(
        List.of(1, 2, 5, 14, 41, 122),
        IntStream.rangeClosed(1, 300)
            .filter(i -> takes(SystemCall.WRITE, "/d/k" + i))
            .boxed()
            .toList());
    assertTrue(takes(SystemCall.FTRUNCATE, "/d/k1"));
    assertTrue(takes(SystemCall.WRITE, "/d/manifest"));
  }

  @Test
  void shouldNotTakeEveryStepBecauseNamesAreRandom() {
    assertEquals(
        16 + 6,
        IntStream.rangeClosed(1, 300).filter(i -> takes(SystemCall.WRITE, "x".repeat(i))).count());
  }
}
