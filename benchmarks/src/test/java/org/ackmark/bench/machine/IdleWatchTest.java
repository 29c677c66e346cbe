package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdleWatchTest {
  /** An interrupt ends the wait, and no pause of the machine makes the start too old. */
  private static final long HOUR_NS = 3_600_000_000_000L;

  @TempDir private Path root;

  private void count(long reads, long busyMs, long stealTicks) throws IOException {
    Files.writeString(
        root.resolve("sys/class/block/vda/stat"),
        "%s 0 0 0 0 0 0 0 0 %s 0".formatted(reads, busyMs));
    Files.writeString(
        root.resolve("proc/stat"), "cpu  0 0 0 100 0 0 0 %s 0 0".formatted(stealTicks));
  }

  @ParameterizedTest
  @CsvSource({"0, 0, 7", "3600000, 0, 0", "0, 50, 0"})
  void shouldNotCountTheTimeOfPlanningUnlessItWasQuiet(long busyMs, long stealTicks, long requests)
      throws IOException {
    KernelFiles files = CannedTree.load("ext4-virtio", root);
    List<BlockDevice> disks = MeasuredDirectory.of(Path.of("/no/such"), files).disks();
    count(0, 0, 0);
    IdleWatch.Start early = new IdleWatch.Start(disks, files);
    count(7, busyMs, stealTicks);
    Thread.currentThread().interrupt();
    try {
      assertEquals(
          new IdleWatch(Optional.of(0.0), requests, Optional.of(0.0), 0),
          IdleWatch.run(disks, files, HOUR_NS, Optional.of(early)));
    } finally {
      var _ = Thread.interrupted();
    }
  }
}
