package org.ackmark.bench.trace;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.machine.SyncPath;
import org.ackmark.bench.machine.device.MountId;

/** Finds the file systems of a traced program's files, and their options. Not thread-safe. */
final class LiveMounts {
  /** A file system may be remounted during the trace. */
  private static final long MAX_AGE_NS = 1_000_000_000;

  private final Path mountinfo;
  private final Map<Long, Optional<Disk>> disks = new HashMap<>(); // by st_dev
  private final Map<String, Disk> byDevice = new HashMap<>(); // as in mountinfo
  private final Map<Disk, Mount> stores = new HashMap<>();
  private long readNs = System.nanoTime();

  LiveMounts(Path mountinfo) {
    this.mountinfo = mountinfo;
  }

  /** Returns the file system of a file that has this {@code st_dev}; empty if it is not found. */
  Optional<Disk> disk(long dev, Path file) {
    return disk(dev, file, mountinfo);
  }

  /** Does the same for a process with another mount table. */
  Optional<Disk> disk(long dev, Path file, Path table) {
    return disks.computeIfAbsent(
        dev,
        _ ->
            holding(table, file)
                .or(() -> withDevice(table, number(dev)))
                .map(mount -> byDevice.computeIfAbsent(mount.device(), _ -> add(mount, table))));
  }

  private Disk add(Mount mount, Path table) {
    Disk disk = Disk.of(name(mount), mount.type(), mount.memory(), syncPath(mount, table));
    stores.put(disk, storeOf(mount));
    return disk;
  }

  Disk blockDevice(long rdev) {
    String device = number(rdev);
    String name = deviceName(device).orElse(device);
    Mount raw = new Mount(device, "/", Path.of("/dev", name), "device", "/dev/" + name, List.of());
    return Disk.of(name, null, false, syncPath(raw, mountinfo));
  }

  /** Is called as soon as a disk appears, because a container's mounts end with it. */
  private static SyncPath syncPath(Mount mount, Path table) {
    return SyncPath.of(mount, table.getParent(), KernelFiles.live());
  }

  /**
   * Returns the mount that stores the files of a disk, with its current options; empty if there is
   * none.
   */
  Optional<Mount> store(Disk disk) {
    if (System.nanoTime() - readNs > MAX_AGE_NS) {
      Map<Disk, Mount> current = new HashMap<>();
      for (Mount mount : Mount.in(mountinfo)) {
        if (byDevice.containsKey(mount.device())) {
          current.computeIfAbsent(byDevice.get(mount.device()), _ -> storeOf(mount));
        }
      }
      stores.putAll(current);
      readNs = System.nanoTime();
    }
    return Optional.ofNullable(stores.get(disk));
  }

  /** An overlay writes to its upper directory, whose path is that on the host. */
  private static Mount storeOf(Mount mount) {
    return mount
        .upperDirectory()
        .filter(Path::isAbsolute)
        .flatMap(upper -> holding(Path.of("/proc/self/mountinfo"), upper))
        .orElse(mount);
  }

  /** Goes by the mount's ID, because on btrfs and overlays no mount has a file's {@code st_dev}. */
  private static Optional<Mount> holding(Path table, Path file) {
    return MountId.of(file)
        .flatMap(id ->
            KernelFiles.lines(table).stream().filter(line -> line.startsWith(id + " ")).findFirst())
        .flatMap(line -> withDevice(table, line.split(" ", -1)[2]));
  }

  private static Optional<Mount> withDevice(Path table, String device) {
    return Mount.in(table).stream().filter(mount -> mount.device().equals(device)).findFirst();
  }

  /** The source of a mount is used only if it is a device, since others may name a host. */
  private static String name(Mount mount) {
    String source = mount.source();
    return deviceName(mount.device())
        .orElse(
            source.startsWith("/dev/")
                ? source.substring(source.lastIndexOf('/') + 1)
                : mount.type() + "-" + mount.device());
  }

  private static Optional<String> deviceName(String device) {
    return KernelFiles.link(Path.of("/sys/dev/block", device))
        .map(to -> to.getFileName().toString());
  }

  /** Returns a device as {@code major:minor}, as makedev(3) has packed it. */
  private static String number(long dev) {
    return ((dev >> 8) & 0xfff) + ":" + ((dev & 0xff) | ((dev >> 12) & 0xffffff00L));
  }
}
