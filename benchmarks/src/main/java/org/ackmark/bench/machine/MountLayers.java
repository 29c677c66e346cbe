package org.ackmark.bench.machine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.ackmark.results.judge.verdict.Gap;

/**
 * Follows a sync through file systems. {@link DeviceLayers} continues below them.
 *
 * @param process the directory in {@code /proc} of the process that syncs
 * @param depth the number of layers above this one
 */
record MountLayers(KernelFiles files, Path process, int depth) {
  /** The limit guards against cycles. */
  private static final int MAX_DEPTH = 16;

  private static final Set<String> VOLATILE = Set.of("volatile", "fsync=volatile");
  private static final Set<String> NO_FLUSH =
      Set.of("nobarrier", "barrier=0", "barrier=none", "fsync_mode=nobarrier");

  SyncPath follow(Mount mount) {
    if (mount.memory()) {
      return SyncPath.droppedBy(
          mount.type(), name(mount) + " keeps its files only in memory", SyncPath.USE_A_DISK);
    }
    if (mount.remote()) {
      return SyncPath.lostAt(
              mount.type(),
              name(mount) + " hands syncs to a server or a process, which may ignore them",
              "check the directory that it serves, or " + SyncPath.USE_A_DISK)
          .on(onDevices(mount).devices());
    }
    return switch (mount.type()) {
      case "overlay" -> overlay(mount);
      case ZfsDataset.TYPE -> ZfsDataset.follow(mount.source(), this);
      default -> onDevices(mount);
    };
  }

  /**
   * Follows a sync of a file that the kernel names; empty if the file is not visible. The name
   * belongs to the namespace that set the layer up, which may be ours or that of the process.
   *
   * @param genuine tells the file from another one that has its name
   */
  Optional<SyncPath> followFile(Path file, Predicate<Path> genuine) {
    if (depth >= MAX_DEPTH || !file.isAbsolute()) {
      return Optional.empty();
    }
    for (Path viewer : List.of(process, files.proc().resolve("self"))) {
      // Without root, a file may be neither known to exist nor known to be absent.
      Optional<Mount> holder =
          MountTable.read(viewer.resolve("mountinfo"))
              .holding(file)
              .filter(_ -> !Files.notExists(seenBy(viewer, file)))
              .filter(mount -> genuine.test(seenBy(viewer, mount.point())));
      if (holder.isPresent()) {
        return holder.map(new MountLayers(files, viewer, depth + 1)::follow);
      }
    }
    return Optional.empty();
  }

  /** Returns the walk one layer further down; empty if that is too deep. */
  Optional<MountLayers> deeper() {
    return Optional.of(new MountLayers(files, process, depth + 1)).filter(_ -> depth <= MAX_DEPTH);
  }

  private SyncPath overlay(Mount mount) {
    if (mount.options().stream().anyMatch(VOLATILE::contains)) {
      return SyncPath.droppedBy(
          mount.type(),
          name(mount) + " is mounted volatile, so it ignores every sync",
          "mount it without that option, or use a volume");
    }
    // An overlay reports the size of the file system that holds its upper directory.
    Path point = seenBy(process, mount.point());
    long bytes = point.toFile().getTotalSpace();
    return mount
        .upperDirectory()
        .flatMap(upper ->
            followFile(upper, at -> !at.equals(point) && at.toFile().getTotalSpace() == bytes))
        .map(upper -> SyncPath.through(mount.type(), List.of(upper)))
        .orElseGet(() ->
            SyncPath.lostAt(
                mount.type(),
                "the upper directory of " + name(mount) + " is not visible from here",
                "use a volume, or run Ackmark on the host"));
  }

  private SyncPath onDevices(Mount mount) {
    DeviceTree tree = new DeviceTree(files);
    Optional<Path> device = tree.folder(mount);
    if (device.isEmpty()) {
      return SyncPath.lostAt(
          mount.type(),
          "/sys lists no device for " + name(mount),
          "run Ackmark on the host, or " + SyncPath.USE_A_DISK);
    }
    String name = device.get().getFileName().toString();
    // The mount table omits the defaults in the superblock of ext4.
    List<String> defaults = KernelFiles.lines(files.proc().resolve("fs/ext4/" + name + "/options"));
    Optional<Gap> unflushed =
        Stream.concat(mount.options().stream(), defaults.stream())
            .filter(NO_FLUSH::contains)
            .findFirst()
            .map(option ->
                new Gap(
                    name(mount) + " is mounted with " + option + ", so a sync flushes no cache",
                    "mount it with write barriers"));
    DeviceLayers below = new DeviceLayers(tree, this);
    return SyncPath.through(
        mount.type(),
        Stream.concat(device.stream(), furtherDevices(mount, name, tree))
            .distinct()
            .map(each -> below.follow(each, unflushed))
            .toList());
  }

  /** Returns the members of a btrfs, and the devices for the log and real-time files of an xfs. */
  private Stream<Path> furtherDevices(Mount mount, String first, DeviceTree tree) {
    return Stream.concat(
        KernelFiles.entries(files.sys().resolve("fs/btrfs"))
            .map(btrfs -> KernelFiles.names(btrfs.resolve("devices")))
            .filter(members -> members.contains(first))
            .flatMap(List::stream)
            .flatMap(member -> tree.byName(member).stream()),
        Stream.of("logdev", "rtdev")
            .flatMap(key -> mount.option(key).flatMap(tree::bySource).stream()));
  }

  private static Path seenBy(Path viewer, Path file) {
    return viewer.resolve("root" + file);
  }

  private static String name(Mount mount) {
    return "the " + mount.type() + " at " + mount.point();
  }
}
