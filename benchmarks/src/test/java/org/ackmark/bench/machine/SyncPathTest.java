package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ackmark.results.judge.verdict.Verdict;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SyncPathTest {
  private static final Path DIRECTORY = Path.of("/m/covered/data");
  private static final String MACHINE =
      """
      proc/self/mountinfo
      | 2 1 254:0 / / rw - ext4 /dev/vda rw
      | 3 2 0:3 / /ram rw - tmpfs none rw
      | 4 2 0:4 / /vol rw - overlay none rw,volatile
      | 5 2 254:0 / /m/covered rw - ext4 /dev/vda rw
      | 6 2 0:6 / /m rw - MOUNT
      proc/self/root/a b/
      proc/self/root/m/f/
      proc/self/root/ram/f/
      proc/self/root/vol/f/
      sys/block -> sys/class/block
      sys/class/block/vda/
      sys/class/block/zram0/
      sys/class/block/nbd0/
      sys/class/block/sda/queue/write_cache
      | write through
      sys/class/block/nvme0n1/queue/write_cache
      | write through
      """;

  @TempDir Path root;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ext4 /dev/vda rw | | Passed | ext4 on vda
          ramfs none rw | | Failed | ramfs at /m
          overlay none volatile | | Failed | volatile
          overlay none fsync=volatile | | Failed | volatile
          overlay none upperdir=/a\\040b | | Passed | overlay on ext4 on vda
          overlay none upperdir=/ram/f | | Failed | tmpfs at /ram
          overlay none upperdir=/host | | NotJudged | upper directory
          overlay none upperdir=/m/f | | NotJudged | upper directory
          nfs4 host:/ rw | | NotJudged | server
          fuseblk /dev/vda rw | | NotJudged | process
          ext4 /dev/vda barrier=0 | | Failed | barrier=0
          f2fs /dev/vda fsync_mode=nobarrier | | Failed | fsync_mode
          ext4 /dev/sda nobarrier | | Passed | sda
          ext4 /dev/sda rw | sda/device/scsi_disk/0/cache_type=write back | Failed | sda is set
          ext4 /dev/nvme0n1 rw | nvme0n1/queue/fua=1 | Failed | nvme0n1 is set
          ext4 /dev/nvme0n1 rw | nvme0n1/queue/fua=0 | Passed | nvme0n1
          ext4 /dev/nbd0 rw | | NotJudged | nbd0
          xfs /dev/vda logdev=/dev/zram0 | | Failed | zram0
          xfs /dev/loop0 rw | loop0/loop/backing_file=/a b | Passed | loop0 on ext4 on vda
          xfs /dev/loop0 rw | loop0/loop/backing_file=/dev/vda | Passed | loop0 on vda
          xfs /dev/loop0 rw | loop0/loop/backing_file=/ram/f | Failed | tmpfs
          xfs /dev/loop0 rw | loop0/loop/backing_file=/vol/f | Failed | volatile
          xfs /dev/loop0 rw | loop0/loop/backing_file=/f (deleted) | Failed | deleted
          xfs /dev/loop0 rw | loop0/loop/backing_file=/host | NotJudged | backing file
          xfs /dev/loop0 rw | loop0/loop/backing_file=/m/f | NotJudged | backing file
          xfs /dev/loop0 rw | loop0/queue/write_cache=write through | Failed | loop0 is set
          xfs /dev/md0 rw | md0/slaves/vda/;md0/slaves/sda/ | Passed | md0 on sda + vda
          xfs /dev/md0 rw | md0/slaves/vda/;md0/slaves/zram0/ | Failed | zram0
          xfs /dev/md0 rw | md0/slaves/vda/;md0/slaves/nbd0/ | NotJudged | nbd0
          xfs /dev/dm-0 rw | dm-0/slaves/vda/;dm-0/queue/write_cache=write through | Failed | dm-0
          xfs /dev/dm-0 rw | dm-0/slaves/sda/;dm-0/queue/write_cache=write through | Passed | dm-0
          """)
  void shouldNameTheLayerThatDropsOrHidesASync(
      String mount, String devices, String kind, String words) throws IOException {
    KernelFiles files = machine(mount);
    for (String file : devices == null ? List.<String>of() : List.of(devices.split(";", -1))) {
      CannedTree.lay("sys/class/block/" + file.replace("=", "\n| "), root);
    }
    Verdict verdict = SyncPath.of(DIRECTORY, files).verdict();
    assertEquals(kind, verdict.getClass().getSimpleName(), verdict.sentence());
    assertTrue(verdict.sentence().contains(words), verdict.sentence());
  }

  @Test
  void shouldFollowZfsToTheDisksOfItsPool() throws IOException {
    KernelFiles files = machine("zfs tank rw");
    MountLayers mounts = new MountLayers(files, files.proc().resolve("self"), 0);
    String pool = "tank\t9G\n\tmirror-0\t9G\n\t/dev/vda\t-\ncache  -\n\t/dev/zram0\t1G";
    assertTrue(ZfsDataset.follow("tank", "standard", pool, mounts).verdict().passed());
    assertTrue(ZfsDataset.follow("tank", "disabled", pool, mounts).dropped().isPresent());
    assertTrue(ZfsDataset.follow("tank", "", pool, mounts).lost().isPresent());
    assertTrue(ZfsDataset.follow("tank", "standard", "", mounts).lost().isPresent());
    String logInMemory = pool.replace("cache", "logs");
    assertTrue(ZfsDataset.follow("tank", "always", logInMemory, mounts).dropped().isPresent());
    CannedTree.lay("sys/module/zfs/parameters/zil_nocacheflush\n| 1", root);
    assertTrue(ZfsDataset.follow("tank", "standard", pool, mounts).dropped().isPresent());
  }

  @Test
  void shouldFollowEveryMemberOfABtrfs() throws IOException {
    KernelFiles files = machine("btrfs /dev/vda rw");
    CannedTree.lay("sys/fs/btrfs/a/devices/vda/\nsys/fs/btrfs/b/devices/nbd0/", root);
    assertTrue(SyncPath.of(DIRECTORY, files).verdict().passed());
    CannedTree.lay("sys/fs/btrfs/a/devices/zram0/", root);
    assertTrue(SyncPath.of(DIRECTORY, files).dropped().isPresent());
  }

  @ParameterizedTest
  @CsvSource({
    "ext4 /dev/vda rw, vda, 1, true",
    "ext4 /dev/vda rw, vda, 10, false",
    "ext4 /dev/sda rw, sda, 1000, true",
    "overlay none upperdir=/host, vda, 1, true",
    "overlay none upperdir=/host, sda, 1000, true",
    "overlay none upperdir=/host, vda, 10, ",
    "overlay none upperdir=/host, nbd0, 1, ",
  })
  void shouldNotTakeBurstsOfFlushesForOneWithEachSync(
      String mount, String device, int syncsPerBurst, Boolean confirmed) throws IOException {
    KernelFiles files = machine(mount);
    Path stat = root.resolve("sys/class/block/" + device + "/stat");
    SyncWitness.Commit commit =
        i ->
            Files.writeString(
                stat,
                "0 0 0 0 %s 0 0 0 0 0 0 0 0 0 0 %s 0"
                    .formatted(i + 1, 500 * ((i + 1) / syncsPerBurst)));
    commit.run(-1);
    assertEquals(
        Optional.ofNullable(confirmed),
        SyncWitness.of(SyncPath.of(DIRECTORY, files), files, commit).map(SyncWitness::confirms));
  }

  private KernelFiles machine(String mount) throws IOException {
    return CannedTree.lay(MACHINE.replace("MOUNT", mount), root);
  }
}
