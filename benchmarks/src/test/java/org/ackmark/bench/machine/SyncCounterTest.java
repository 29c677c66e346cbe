package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SyncCounterTest {
  /** Returns a disk that has completed 500 writes and 7 flushes. */
  private static String machine(String mount, String cache, int fua, int iostats) {
    return """
    proc/self/mountinfo
    | 2 1 254:0 / / rw - %s
    sys/block -> sys/class/block
    sys/class/block/vda/stat
    | 0 0 0 0 500 0 4000 0 0 0 0 0 0 0 0 7 0
    sys/class/block/vda/queue/write_cache
    | %s
    sys/class/block/vda/queue/fua
    | %s
    sys/class/block/vda/queue/iostats
    | %s
    """
        .formatted(mount, cache, fua, iostats);
  }

  @TempDir private Path root;

  @ParameterizedTest
  @CsvSource({
    "ext4 /dev/vda rw, write back, 0, 1, 7",
    "ext4 /dev/vda rw, write back, 1, 1, 507", // O_DSYNC needs no flush here
    "ext4 /dev/vda rw, write through, 0, 1, 500",
    "ext4 /dev/vda rw, write through, 0, 0, ",
    "ext4 /dev/vda rw, write back, 1, 0, ",
    "ext4 /dev/vda barrier=0, write back, 0, 1, ",
    "nfs4 host:/ rw, write back, 0, 1, "
  })
  void shouldMissNoRequestThatCanMakeDataDurable(
      String mount, String cache, int fua, int iostats, Long expected) throws IOException {
    KernelFiles files = CannedTree.lay(machine(mount, cache, fua, iostats), root);
    assertEquals(
        expected, SyncCounter.of(Path.of("/data"), files).map(SyncCounter::read).orElse(null));
  }
}
