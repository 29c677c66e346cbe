package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.ackmark.results.model.environment.Device;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MeasuredDirectoryTest {
  @TempDir Path root;

  private MeasuredDirectory directory(String tree, String path) {
    return MeasuredDirectory.of(Path.of(path), CannedTree.load(tree, root));
  }

  @ParameterizedTest
  @CsvSource({
    "ext4-virtio, /no/such/data, ext4, vda",
    "xfs-nvme, /mnt/fast disk/wal, xfs, nvme0n1p1 on nvme0n1",
    "xfs-nvme, /no/such/data, ext4, unknown",
    "ext4-dmcrypt, /no/such/data, ext4, dm-1 (lvm) on dm-0 (crypt) on sda3 on sda",
    "md-raid1, /no/such/data, ext4, md0 (raid1) on sda + sdb",
    "overlay, /no/such/data, overlay, unknown",
    "overlay, /dev/shm/data, tmpfs, unknown",
    "loop, /mnt/image/wal, xfs, loop0 on vda",
    "btrfs-mapper, /no/such/data, btrfs, dm-0 (crypt)",
    "nvme-multipath, /no/such/data, ext4, nvme0n1p1 on nvme0n1",
  })
  void shouldFindTheChainOfDevices(String tree, String path, String fileSystem, String chain) {
    MeasuredDirectory directory = directory(tree, path);
    assertEquals(fileSystem, directory.fileSystem());
    assertEquals(chain, directory.describeDevices().orElse("unknown"));
  }

  @Test
  void shouldReadTheAttributesOfADisk() {
    Device disk = directory("xfs-nvme", "/mnt/fast disk").disks().getFirst().recorded();
    assertEquals("nvme", disk.kind());
    assertEquals("SAMSUNG MZQL2960HCJR-00A07", disk.model());
    assertEquals("GDC5602Q", disk.firmware());
    assertEquals("write through", disk.writeCache());
    assertEquals(true, disk.fua());
    assertEquals("none", disk.scheduler());
    assertEquals(false, disk.rotational());
    assertEquals(512, disk.logicalBlockBytes());
    assertEquals(7_501_476_528L * 512, disk.sizeBytes());
  }

  @Test
  void shouldKnowWhetherExt4KeepsAJournal() {
    assertEquals(Optional.of(false), directory("ext4-virtio", "/no/such").journal());
  }

  @Test
  void shouldSeeAJournalOnAStackedDevice() {
    assertEquals(Optional.of(true), directory("ext4-dmcrypt", "/no/such").journal());
  }

  @Test
  void shouldAddTheFlushesOfAllDisks() {
    MeasuredDirectory mirror = directory("md-raid1", "/no/such");
    assertEquals(OptionalLong.of(30), mirror.flushes());
    assertEquals(Optional.of("write back"), mirror.writeCache());
  }

  /**
   * A multipath NVMe drive counts flushes only on its paths, a dm-multipath device only on itself.
   */
  @ParameterizedTest
  @CsvSource({"nvme-multipath, 734, 62", "dm-multipath, 512, 62"})
  void shouldCountTheFlushesOfADriveWithSeveralPaths(String tree, long flushes, long busyMs) {
    MeasuredDirectory several = directory(tree, "/no/such");
    assertEquals(OptionalLong.of(flushes), several.flushes());
    assertEquals(
        busyMs, several.disks().stream().mapToLong(d -> d.counters().orElseThrow().busyMs()).sum());
  }

  @Test
  void shouldKnowTheOptionsThatTheSuperblockSets() {
    MeasuredDirectory directory = directory("ext4-defaults", "/no/such");
    assertTrue(directory.options().containsAll(List.of("relatime", "nobarrier", "data=journal")));
  }

  @Test
  void shouldCountNoFlushesOnAnOldKernel() {
    assertEquals(OptionalLong.empty(), directory("ext4-dmcrypt", "/no/such").flushes());
  }

  @Test
  void shouldCountInTheKernelsUnits() {
    DeviceCounters counters =
        directory("ext4-virtio", "/no/such").devices().getFirst().counters().orElseThrow();
    assertEquals(
        new DeviceCounters(32_996, 2_665, 445_408L * 512, 0, 8_996, Optional.of(121L)), counters);
    assertEquals(new DeviceCounters(0, 0, 0, 0, 0, Optional.of(0L)), counters.since(counters));
  }

  @Test
  void shouldKeepOptionsOfMountAndFileSystemOnce() {
    Mount mount = directory("ext4-virtio", "/no/such").mount().orElseThrow();
    assertEquals(List.of("rw", "relatime", "discard"), mount.options());
  }

  @Test
  void shouldDescribeInOneLine() {
    assertEquals(
        "ext4 without journal on vda (virtio)  write_cache=write back  fua=0 "
            + " scheduler=mq-deadline",
        directory("ext4-virtio", "/no/such").describe());
    assertEquals(
        "unknown on an unknown device",
        MeasuredDirectory.of(Path.of("/no/such"), KernelFiles.under(root.resolve("none")))
            .describe());
  }

  @Test
  void shouldStopAtACycleOfDevices() throws Exception {
    KernelFiles files =
        CannedTree.lay(
            """
            proc/self/mountinfo
            | 26 1 253:0 / / rw - xfs /dev/dm-0 rw
            sys/dev/block/253:0 -> sys/devices/dm-0
            sys/class/block/dm-0 -> sys/devices/dm-0
            sys/devices/dm-0/slaves/dm-0/
            """,
            root);
    assertTrue(MeasuredDirectory.of(Path.of("/no/such"), files).describeDevices().isPresent());
  }

  @Test
  void shouldSkipMalformedMountLines() throws Exception {
    KernelFiles files =
        CannedTree.lay(
            """
            proc/self/mountinfo
            | no separator
            | 1 - x
            | 26 1 254:0 / / rw - xfs /dev/vda
            """,
            root);
    assertEquals("xfs", MeasuredDirectory.of(Path.of("/no/such"), files).fileSystem());
  }

  @ParameterizedTest
  @CsvSource({"write back, 200", "write through, 0"})
  void shouldNotCountASyncOnceForEachMemberOfARaid(String firstCache, long firstFlushes)
      throws IOException {
    KernelFiles files = CannedTree.load("md-raid1", root);
    Path first = root.resolve("sys/devices/ata1/block/sda");
    Path second = root.resolve("sys/devices/ata2/block/sdb");
    Files.writeString(first.resolve("queue/write_cache"), firstCache);
    Files.writeString(first.resolve("stat"), "0 ".repeat(15) + firstFlushes + " 1");
    Files.writeString(second.resolve("queue/write_cache"), "write back");
    Files.writeString(second.resolve("stat"), "0 ".repeat(15) + "200 1");
    MeasuredDirectory mirror = MeasuredDirectory.of(Path.of("/no/such"), files);
    assertEquals(OptionalLong.of(200), mirror.flushesPerDisk());
    assertEquals(OptionalLong.of(200), mirror.syncFlushes());
  }

  @ParameterizedTest
  @ValueSource(strings = {"ext4-virtio", "nvme-multipath", "dm-multipath", "overlay"})
  void shouldNotDivideTheFlushesOfOneDisk(String tree) {
    MeasuredDirectory one = directory(tree, "/no/such");
    assertEquals(one.flushes(), one.flushesPerDisk());
  }
}
