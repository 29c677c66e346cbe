package org.ackmark.bench.trace;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.machine.device.Holes;
import org.ackmark.results.judge.watch.FileFamily.Blocks;

/**
 * Reads file metadata from the point of view of a traced program, which may run in a container.
 * File contents are never read. Not thread-safe.
 */
record LiveFiles(RunningProcess program, LiveMounts mounts, Path root, List<Path> view)
    implements NameTree.Examiner {
  private static final Set<String> KERNEL_FILE_SYSTEMS =
      Set.of(
          "proc sysfs cgroup cgroup2 tracefs debugfs securityfs configfs devpts mqueue bpf selinuxfs"
              .split(" ", -1));

  /** On others, such as NFS, opening a file may change what the program sees or waits for. */
  private static final Set<String> SHOW_HOLES = Set.of("ext4", "xfs", "btrfs", "f2fs");

  // The types of files in stat(2).
  private static final int TYPE = 0xf000;
  private static final int FOLDER = 0x4000;
  private static final int BLOCK_DEVICE = 0x6000;
  private static final int REGULAR = 0x8000;
  private static final int LINK = 0xa000;

  /** A smaller file counts as written whole, which saves a look at most files. */
  private static final long MIN_RESERVED_BYTES = 64 << 10;

  LiveFiles(RunningProcess program, LiveMounts mounts) {
    this(program, mounts, program.root(), program.view(program.pid()).orElse(List.of()));
  }

  @Override
  public boolean examine(Name name) {
    try {
      describe(name.inode, reach(name.path()));
      return true;
    } catch (IOException | InvalidPathException e) {
      return false; // it is gone by now, and was on the disk of its directory
    }
  }

  /** Corrects the disk of a file if its first user has entered a container during the trace. */
  void locate(FileCall call, Inode inode) {
    if (inode.located
        || inode.disk == null
        || inode.disk.fileSystem() == null
        || inode.disk.equals(Disk.MEMFD)) {
      return;
    }
    inode.located = true;
    if (program.view(call.thread()).filter(other -> !other.equals(view)).isPresent()) {
      Path thread = program.proc().resolve(Integer.toString(call.thread()));
      inode.disk =
          seenBy(thread, call.path()).or(() -> seenBy(thread, call.directory())).orElse(null);
    }
  }

  private Optional<Disk> seenBy(Path thread, String path) {
    try {
      Path file = thread.resolve("root" + path);
      return mounts.disk(
          (long) Files.getAttribute(file, "unix:dev"), file, thread.resolve("mountinfo"));
    } catch (IOException | InvalidPathException e) {
      return Optional.empty(); // it is gone by now
    }
  }

  /** The dot follows the root, which may be a link in {@code /proc}. */
  private Path reach(String path) {
    return root.resolve("." + path);
  }

  /**
   * Returns the state of the blocks before a write. On the first write within a file's size, checks
   * whether the end of the file is only preallocated, as after {@code fallocate}. The check would
   * break a lease, so it is skipped if the writer, the only possible holder, has a lease.
   */
  Blocks blocks(FileCall write, Inode inode) {
    if (inode.mayBeReserved && inode.lastWrite == Blocks.OVERWRITTEN) {
      inode.mayBeReserved = false;
      String type = inode.disk == null ? null : inode.disk.fileSystem();
      if (type != null
          && SHOW_HOLES.contains(type)
          && program.isOpenWithoutLease(write.thread(), inode.lastDescriptor, write.path())
          && Holes.from(reach(write.path()), inode.sizeBytes - 1)) {
        inode.writtenBytes = write.offset() + write.length();
        return Blocks.RESERVED;
      }
    }
    return inode.lastWrite;
  }

  private void describe(Inode inode, Path path) throws IOException {
    Map<String, Object> stat =
        Files.readAttributes(path, "unix:mode,dev,rdev,size", LinkOption.NOFOLLOW_LINKS);
    int type = (int) stat.get("mode") & TYPE;
    if (type != LINK) { // a link is on the disk of its directory, wherever it leads
      inode.disk = mounts.disk((long) stat.get("dev"), path).orElse(inode.disk);
    }
    inode.special = inode.disk != null && isKernels(inode.disk);
    switch (type) {
      case FOLDER -> inode.folder = true;
      case LINK -> inode.target = KernelPaths.shown(Files.readSymbolicLink(path).toString());
      case REGULAR -> {
        inode.sizeBytes = (long) stat.get("size");
        inode.writtenBytes = inode.sizeBytes;
        inode.mayBeReserved = inode.sizeBytes >= MIN_RESERVED_BYTES;
      }
      case BLOCK_DEVICE -> {
        inode.disk = mounts.blockDevice((long) stat.get("rdev"));
        inode.sizeBytes = Long.MAX_VALUE;
        inode.writtenBytes = Long.MAX_VALUE;
      }
      default -> inode.special = true;
    }
  }

  private static boolean isKernels(Disk disk) {
    return disk.fileSystem() != null && KERNEL_FILE_SYSTEMS.contains(disk.fileSystem());
  }
}
