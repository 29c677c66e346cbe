package org.ackmark.bench.machine.limit;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineWatchTest {
  @TempDir private Path directory;

  /** A busy machine can make any one collection look like a wait for a processor. */
  @Test
  void shouldSeeTheCollectionsOfThisJvm() {
    long seen = 0;
    for (int attempt = 0; attempt < 20 && seen == 0; attempt++) {
      try (MachineWatch watch =
          MachineWatch.start(MeasuredDirectory.of(directory), System::nanoTime)) {
        System.gc();
        System.gc();
        seen = watch.stop().use().pauses(Wait.JVM_PAUSE).count();
      }
    }
    assertTrue(seen > 0, "no collection was seen");
  }
}
