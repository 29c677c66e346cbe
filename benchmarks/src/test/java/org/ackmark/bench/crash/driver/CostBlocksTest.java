package org.ackmark.bench.crash.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.trace.pause.CallGate;
import org.ackmark.results.model.Observation;
import org.ackmark.results.model.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CostBlocksTest {
  private static final long MS = 1_000_000;

  private static Driver driver(String command) {
    return Driver.of(command, "", DriverGuarantee.POWER, Driver.UNLESS_HUNG);
  }

  private static Map<String, Object> profile(String command) {
    return new CostBlocks(driver(command), Optional.empty(), 1, MS).profile();
  }

  @Test
  void shouldNotLookAtADriverOnlyAfterItHasEnded(@TempDir Path folder) throws Exception {
    Path seen = folder.resolve("seen");
    Path script =
        Files.writeString(
            folder.resolve("driver"),
            "echo begin 1 put k v; echo ack 1; until [ -e '%s' ]; do sleep 0.01; done"
                .formatted(seen));
    OperationHistory history = new OperationHistory(Map.of());
    try (RunningDriver running =
        new RunningDriver(driver("sh " + script), folder, history, CallGate.OPEN)) {
      running.await(
          new RunLength(2, 0, 30_000 * MS),
          () -> assertTrue(history.acknowledged() == 1 && seen.toFile().mkdir()));
    }
    assertTrue(Files.exists(seen));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          /ci/job-17/driver wal full                | driver wal full
          ./driver wal                              | driver wal
          python3 /ci/job-17/driver.py              | python3 driver.py
          python3 "/ci/job 17/driver.py" a          | python3 driver.py a
          '/ci/job 17/driver' a                     | driver a
          java -cp /ci/17/a.jar:/ci/17/b.jar Main   | java -cp a.jar:b.jar Main
          LIB=/ci/17/lib.so $PWD/driver --rate=1/2  | LIB=lib.so driver --rate=1/2
          """)
  void shouldNotStartANewSeriesWhenTheCheckoutMoves(String command, String name) {
    assertEquals(driver(name).label(), driver(command).label());
    assertEquals(profile(name), profile(command));
  }

  @Test
  void shouldNotMixTheBaselinesOfTwoSettings() {
    assertNotEquals(profile("./driver wal full"), profile("./driver wal normal"));
  }

  @Test
  void shouldNotCountTheWarmUp() {
    OperationHistory history = acknowledgedAt(0, 100, 200, 250, 300, 350, 400, 450, 500, 550, 600);
    assertEquals(20, rate(history, 0.34), 1e-9);
    assertEquals(10 / 0.6, rate(history, 0), 1e-9);
  }

  @Test
  void shouldNotInventARateFromOneOperation() {
    Observation one = acknowledgedAt(5).timed(Instant.EPOCH, 0.34).observation(driver("d"));
    assertEquals(Status.FAILED, one.status());
    assertEquals(1, rate(acknowledgedAt(0, 1000), 0.34), 1e-9);
  }

  private static double rate(OperationHistory history, double warmUp) {
    return history.timed(Instant.EPOCH, warmUp).observation(driver("d")).cost().commitsPerSecond();
  }

  private static OperationHistory acknowledgedAt(long... times) {
    List<OperationHistory.Line> lines = new ArrayList<>();
    for (long ms : times) {
      lines.add(new OperationHistory.Line("begin 1 put k " + ms, ms * MS));
      lines.add(new OperationHistory.Line("ack 1", ms * MS + 1));
    }
    return OperationHistory.of(Map.of(), lines);
  }
}
