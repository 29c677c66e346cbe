package org.ackmark.bench.machine.device;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Optional;
import org.ackmark.bench.machine.CannedTree;
import org.ackmark.bench.machine.MeasuredDirectory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileSystemLikeTest {
  @TempDir private Path root;

  private Optional<String> fua(String machine, String directory) {
    return FileSystemLike.fua(
        MeasuredDirectory.of(Path.of(directory), CannedTree.load(machine, root)).devices().stream()
            .findFirst()
            .orElseThrow());
  }

  @Test
  void shouldNameTheFuaOfTheDiskBelowAPartition() {
    assertEquals(
        Optional.of("FUA support on nvme0n1, which persists a write without a full cache flush"),
        fua("xfs-nvme", "/mnt/fast disk"));
  }

  @Test
  void shouldSayNothingOfADiskWithoutFua() {
    assertEquals(Optional.empty(), fua("ext4-virtio", "/no/such"));
  }
}
