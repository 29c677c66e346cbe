package org.ackmark.bench.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.model.BackgroundUse;
import org.apache.commons.codec.digest.DigestUtils;

/** Tells whether two directories are on one disk, and recognises a disk later. Blocks briefly. */
public final class DiskIdentity {
  private static final int HASH_DIGITS = 12;

  private DiskIdentity() {}

  /**
   * Returns how the disk of a second directory is related to that of the first. Both must exist.
   */
  public static BackgroundUse.Disks relation(Path first, Path second) throws IOException {
    if (Files.getAttribute(first, "unix:dev").equals(Files.getAttribute(second, "unix:dev"))) {
      return BackgroundUse.Disks.SAME;
    }
    return SyncPath.of(second).verdict() instanceof Verdict.Failed
        ? BackgroundUse.Disks.NO_DISK
        : relation(MeasuredDirectory.of(first).devices(), MeasuredDirectory.of(second).devices());
  }

  static BackgroundUse.Disks relation(List<BlockDevice> first, List<BlockDevice> second) {
    if (first.isEmpty() || second.isEmpty()) {
      return BackgroundUse.Disks.UNKNOWN;
    }
    if (meet(
        first.stream().flatMap(DiskIdentity::ownQueues),
        second.stream().flatMap(DiskIdentity::ownQueues))) {
      return BackgroundUse.Disks.SAME;
    }
    return meet(
            first.stream().flatMap(BlockDevice::disks), second.stream().flatMap(BlockDevice::disks))
        ? BackgroundUse.Disks.SAME_BELOW
        : BackgroundUse.Disks.SEPARATE;
  }

  /** A loop device can be throttled by itself, so only a measurement shows if it acts as a disk. */
  private static Stream<BlockDevice> ownQueues(BlockDevice device) {
    return device.below().isEmpty() || device.kind().equals("loop")
        ? Stream.of(device)
        : device.below().stream().flatMap(DiskIdentity::ownQueues);
  }

  /** The namespaces {@code nvme0n1} and {@code nvme0n2} are parts of one drive. */
  private static boolean meet(Stream<BlockDevice> some, Stream<BlockDevice> others) {
    Function<BlockDevice, String> drive =
        device -> device.name().replaceFirst("^(nvme\\d+)n\\d+$", "$1");
    return !Collections.disjoint(some.map(drive).toList(), others.map(drive).toList());
  }

  /**
   * Returns a hash that stands for a block device of this machine, also after a reboot, and reveals
   * nothing of it; empty if the kernel knows no device of that name.
   */
  public static Optional<String> of(String deviceName) {
    KernelFiles files = KernelFiles.live();
    String machine =
        KernelFiles.text(Path.of("/etc/machine-id")).orElse("")
            + files.proc("sys/kernel/hostname").orElse("");
    return files
        .sys("class/block/" + deviceName + "/size")
        .map(size -> DigestUtils.sha256Hex(String.join(" ", machine, deviceName, size)))
        .map(hash -> hash.substring(0, HASH_DIGITS));
  }
}
