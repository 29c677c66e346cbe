package org.ackmark.bench.machine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.ackmark.results.judge.verdict.Gap;

/** Follows a sync through block devices, and from a loop device back to {@link MountLayers}. */
record DeviceLayers(DeviceTree tree, MountLayers mounts) {
  private static final Pattern IN_MEMORY = Pattern.compile("(zram|ram|nullb)\\d+");
  private static final Pattern SERVED = Pattern.compile("(nbd|ublkb)\\d+");
  private static final Set<String> DISKS =
      Set.of("nvme", "virtio", "scsi", "xen", "mmc", "pmem", "rbd");

  /**
   * Follows a sync from a device's directory in {@code /sys}.
   *
   * @param unflushed the layer above that sends no flushes, which is harmless unless a volatile
   *     cache lies below it
   */
  SyncPath follow(Path directory, Optional<Gap> unflushed) {
    BlockDevice device = tree.describe(directory);
    SyncPath path =
        mounts
            .deeper()
            .map(next -> new DeviceLayers(tree, next).from(device, directory, unflushed))
            .orElseGet(() -> unknown(device.name()));
    return path.on(List.of(device.on(path.devices())));
  }

  /** Returns the path from a device, as yet with the devices below it as its topmost. */
  private SyncPath from(BlockDevice device, Path directory, Optional<Gap> unflushed) {
    String name = device.name();
    if (device.kind().equals("partition")) {
      return SyncPath.through(name, List.of(follow(directory.getParent(), unflushed)));
    }
    if (IN_MEMORY.matcher(name).matches() || "scsi_debug".equals(device.recorded().model())) {
      return SyncPath.droppedBy(
          name, "the device " + name + " keeps its data only in memory", SyncPath.USE_A_DISK);
    }
    Optional<Gap> skipped = unflushed.or(() -> writeThrough(device));
    List<SyncPath> members =
        KernelFiles.names(directory.resolve("slaves")).stream()
            .map(member ->
                tree.byName(member).map(at -> follow(at, skipped)).orElseGet(() -> unknown(member)))
            .toList();
    if (!members.isEmpty()) {
      SyncPath path = SyncPath.through(name, members);
      // The paths of a multipath device count no flushes.
      return device.detail().equals(Optional.of("mpath"))
          ? new SyncPath(
              path.layers(), path.devices(), List.of(device), path.dropped(), path.lost())
          : path;
    }
    SyncPath path = last(device, directory);
    boolean cached = !device.isWriteThrough() || device.volatileCache().orElse(false);
    return skipped
        .filter(_ -> cached)
        .map(gap -> SyncPath.droppedBy(name, gap.reason(), gap.remedy()).on(path.devices()))
        .orElse(path);
  }

  private SyncPath last(BlockDevice device, Path directory) {
    String name = device.name();
    if (device.kind().equals("loop")) {
      return KernelFiles.text(directory.resolve("loop/backing_file"))
          .map(file -> loop(name, file))
          .orElseGet(() -> unknown(name));
    }
    boolean hardware = DISKS.contains(device.kind()) || Files.exists(directory.resolve("device"));
    return hardware && !SERVED.matcher(name).matches() ? SyncPath.endingAt(device) : unknown(name);
  }

  private SyncPath loop(String name, String file) {
    if (file.endsWith(" (deleted)")) {
      return SyncPath.droppedBy(
          name,
          "the backing file of " + name + " has been deleted, so a restart loses all its data",
          SyncPath.USE_A_DISK);
    }
    return tree.bySource(file)
        .map(device -> follow(device, Optional.empty()))
        .or(() -> mounts.followFile(KernelFiles.path(file), _ -> true))
        .map(below -> SyncPath.through(name, List.of(below)))
        .orElseGet(() ->
            SyncPath.lostAt(
                name,
                "the backing file of " + name + " is not visible from here",
                "run Ackmark on the host, or " + SyncPath.USE_A_DISK));
  }

  private static Optional<Gap> writeThrough(BlockDevice device) {
    return Gap.unless(
        !device.isWriteThrough(),
        device.name() + " is set to write through, so the cache below it is never flushed",
        "write 'write back' to /sys/block/" + device.name() + "/queue/write_cache");
  }

  private static SyncPath unknown(String name) {
    return SyncPath.lostAt(
        name, "the kernel does not show where " + name + " stores its data", SyncPath.USE_A_DISK);
  }
}
