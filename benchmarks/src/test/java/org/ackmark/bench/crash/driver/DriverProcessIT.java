package org.ackmark.bench.crash.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.ackmark.bench.crash.lab.TooSlowException;
import org.ackmark.bench.trace.pause.CallGate;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DriverProcessIT {
  @TempDir private Path directory;

  private boolean ends(String script, long hangNs) throws Exception {
    try (DriverProcess process =
        DriverProcess.start(
            List.of("sh", "-c", script), Isolation.NONE, CallGate.OPEN, true, (_, _) -> {})) {
      try {
        return process.awaitUnlessHung(hangNs, directory);
      } finally {
        process.kill();
      }
    }
  }

  @RepeatedTest(20)
  void shouldNotMissAnErrorThatWasJustPrinted() throws Exception {
    CountDownLatch printed = new CountDownLatch(1);
    List<String> command = List.of("sh", "-c", "echo full >&2; echo next; exec sleep 60");
    try (DriverProcess process =
        DriverProcess.start(
            command, Isolation.NONE, CallGate.OPEN, true, (_, _) -> printed.countDown())) {
      printed.await();
      assertEquals("full", process.saidSoFar(directory));
      process.kill();
    }
  }

  @Test
  void shouldNotTakeARepeatedMessageForProgress() throws Exception {
    assertFalse(ends("for i in $(seq 60); do echo waiting; sleep 0.2; done", 500_000_000));
  }

  @Test
  void shouldNotTakeEndlessProgressForAHang() {
    assertThrows(
        TooSlowException.class, () -> ends("while i=$((i + 1)); do echo $i; done", 300_000_000));
  }
}
