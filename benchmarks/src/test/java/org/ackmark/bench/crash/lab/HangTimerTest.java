package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.bench.process.AwakeClock;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HangTimerTest {
  @TempDir private Path process;

  /** The limit is 1 s, a tick is 10 ms, and 200 polls mean "never". */
  @ParameterizedTest
  @CsvSource({
    "sleeps, S, 0, 0, 100, 10",
    "spins, R, 10, 0, 100, 10",
    "spins on four CPUs, R, 40, 0, 100, 10",
    "gets a tenth of a CPU, R, 1, 0, 100, 100",
    "is stopped, T, 0, 0, 100, 200",
    "advances, S, 0, 1, 100, 200",
    "is paused with the machine, S, 0, 0, 3600000, 4"
  })
  void shouldCountOnlyTheTimeThatAProcessWasted(
      String what, String state, long ticks, long steps, long pollMs, int expected)
      throws IOException {
    Files.createSymbolicLink(Files.createDirectory(process.resolve("task")).resolve("1"), process);
    AtomicLong clock = new AtomicLong();
    AtomicLong progress = new AtomicLong();
    HangTimer timer =
        new HangTimer(
            () -> new ProcessTree(List.of(process)), new AwakeClock(clock::get), 1_000_000_000);
    int polls = 0;
    do {
      polls++;
      clock.addAndGet(pollMs * 1_000_000);
      Files.writeString(
          process.resolve("stat"),
          "1 (a) b) %s 1 1 1 1 1 1 1 1 1 1 0 0 %s 0 20".formatted(state, polls * ticks));
    } while (polls < 200 && !timer.isOver(_ -> progress.addAndGet(steps)));
    assertEquals(expected, polls, what);
  }
}
