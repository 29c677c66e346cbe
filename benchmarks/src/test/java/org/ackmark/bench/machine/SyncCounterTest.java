package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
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
  @CsvSource({"0, true", "7, false"})
  void shouldIgnoreADiskWithoutCountersOnlyIfItIsUnrelated(int flushes, boolean counted)
      throws IOException {
    String overlay = "overlay overlay upperdir=/hidden";
    String other =
        machine(overlay, "write back", 1, 0)
            .replace("vda", "vdb")
            .replace(" 7 ", " " + flushes + " ");
    KernelFiles files =
        CannedTree.lay(
            machine(overlay, "write back", 0, 1)
                + other.substring(other.indexOf("sys/class/block/vdb")),
            root);
    assertEquals(counted, SyncCounter.of(root, files).isPresent());
  }

  @Test
  void shouldNotFailWhenADiskIsDetached() throws IOException {
    KernelFiles files = CannedTree.lay(machine("ext4 /dev/vda rw", "write back", 0, 1), root);
    SyncCounter counter = SyncCounter.of(root, files).orElseThrow();
    Files.delete(root.resolve("sys/class/block/vda/stat"));
    assertEquals(Optional.empty(), counter.read());
  }

  @ParameterizedTest
  @CsvSource({
    "ext4 /dev/vda rw, write back, 0, 1, 7",
    "ext4 /dev/vda rw, write back, 1, 1, 507", // O_DSYNC needs no flush here
    "ext4 /dev/vda rw, write through, 0, 1, 500",
    "ext4 /dev/vda rw, write through, 0, 0, ",
    "ext4 /dev/vda rw, write back, 1, 0, ",
    "ext4 /dev/vda barrier=0, write back, 0, 1, ",
    "overlay overlay upperdir=/hidden, write back, 0, 1, 7",
    "overlay overlay upperdir=/hidden, write through, 0, 0, ",
    "overlay overlay volatile, write back, 0, 1, "
  })
  void shouldMissNoRequestThatCanMakeDataDurable(
      String mount, String cache, int fua, int iostats, Long expected) throws IOException {
    KernelFiles files = CannedTree.lay(machine(mount, cache, fua, iostats), root);
    assertEquals(
        expected,
        SyncCounter.of(Path.of("/data"), files)
            .map(it -> it.read().orElseThrow().withFua())
            .orElse(null));
  }

  @ParameterizedTest
  @CsvSource({
    "nfs4 host:/ rw, false",
    "overlay overlay upperdir=/hidden, false",
    "ext4 /dev/vda rw, true"
  })
  void shouldNotCountOnADiskThatTheSyncsMayMiss(String mount, boolean counted) throws IOException {
    KernelFiles files = CannedTree.lay(machine(mount, "write back", 0, 1), root);
    assertEquals(counted, SyncCounter.confirmed(root, files).isPresent());
    assertEquals(List.of("proc", "sys"), KernelFiles.names(root));
  }

  @ParameterizedTest
  @CsvSource({"write back, 7", "write through, 500"})
  void shouldNotTakeAPlainWriteToACacheForASync(String cache, long syncs) throws IOException {
    KernelFiles files = CannedTree.lay(machine("ext4 /dev/vda rw", cache, 1, 1), root);
    assertEquals(syncs, SyncCounter.of(root, files).orElseThrow().read().orElseThrow().syncs());
  }
}
