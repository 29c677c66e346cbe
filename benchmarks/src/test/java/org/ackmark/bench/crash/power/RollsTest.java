package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.results.judge.crash.LossBound;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RollsTest {
  private static final RecordScript SCRIPT =
      RecordScript.ofNumbered(7, 64, 64).resumedAfter(0).resumedAfter(20);

  @TempDir private Path folder;

  private void segment(long first) throws IOException {
    Files.write(
        folder.resolve(first + ".log"),
        ByteBuffer.allocate(100).position(13).put(SCRIPT.record(first)).array());
  }

  @Test
  void shouldCountNeitherPreparedSegmentsNorRestarts() throws IOException {
    Files.write(folder.resolve("99.log"), new byte[100]);
    assertEquals(Optional.empty(), Rolls.in(folder, SCRIPT));

    segment(1);
    segment(21);
    assertEquals(Optional.of(List.of()), Rolls.in(folder, SCRIPT));

    segment(9);
    segment(30);
    assertEquals(Optional.of(List.of(9L, 30L)), Rolls.in(folder, SCRIPT));
  }

  @Test
  void shouldFillThreeSegmentsOf64MibInTheLongRun() {
    assertTrue(
        RunKind.LONG.script(1).recordsIn(3 * (65 << 20))
            < RunKind.LONG.load(LossBound.NOTHING).records());
  }
}
