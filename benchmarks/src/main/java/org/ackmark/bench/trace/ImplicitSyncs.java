package org.ackmark.bench.trace;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.Mount;
import org.ackmark.bench.machine.device.InodeFlags;
import org.ackmark.bench.trace.FileCall.Flag;

/**
 * Flags the calls that the kernel syncs although the program did not ask for it: because of the
 * mount options {@code sync} and {@code dirsync}, or the attributes {@code S} and {@code D}. Not
 * thread-safe.
 */
final class ImplicitSyncs {
  private static final Set<String> HAVE_ATTRIBUTES =
      Set.of("ext2", "ext3", "ext4", "f2fs", "xfs", "btrfs", "overlay");

  /** Others, such as btrfs, accept the settings for directories but may ignore them. */
  private static final Set<String> SYNC_DIRECTORIES =
      Set.of("ext2", "ext3", "ext4", "f2fs", "xfs", "vfat", "exfat");

  private static final Set<String> DIRECTORY_OPTIONS = Set.of("sync", "dirsync", "wsync");

  /** An attribute may change during the trace. */
  private static final long MAX_AGE_NS = 250_000_000;

  private final RunningProcess program;
  private final Path root;
  private final LiveMounts mounts;
  private final Map<Long, InodeFlags> files = new HashMap<>();
  private final Map<String, InodeFlags> directories = new HashMap<>();
  private long readNs;

  ImplicitSyncs(RunningProcess program, LiveMounts mounts) {
    this.program = program;
    this.mounts = mounts;
    root = program.root();
  }

  /** Returns the call, with a further flag if it was synced in one of these ways. */
  FileCall flagged(FileCall call, Inode file) {
    Mount mount = mounts.store(file.disk).orElse(null);
    if (mount == null || mount.memory() || call.has(Flag.SYNCED)) {
      return call;
    }
    if (call.endNs() - readNs > MAX_AGE_NS) {
      files.clear();
      directories.clear();
      readNs = call.endNs();
    }
    return switch (call.kind()) {
      case WRITE -> write(call, file, mount);
      case CREATE, RENAME, LINK, SYMLINK, UNLINK, MKDIR, RMDIR ->
          syncsName(call, mount) ? call.with(Flag.SYNC_DIRECTORY) : call;
      default -> call;
    };
  }

  private FileCall write(FileCall call, Inode file, Mount mount) {
    // The option of an overlay does not reach the file system below it.
    if (mount.options().contains("sync") && !mount.type().equals("overlay")) {
      return call.with(Flag.SYNC_MOUNT);
    }
    boolean synced =
        HAVE_ATTRIBUTES.contains(mount.type())
            && files.computeIfAbsent(file.number, _ -> ofFile(call, file, mount)).sync();
    return synced ? call.with(Flag.SYNC_ATTRIBUTE) : call;
  }

  /**
   * Prefers the descriptor, which also leads to a deleted file. A file that could never be asked
   * has probably inherited the attribute, except on btrfs.
   */
  private InodeFlags ofFile(FileCall write, Inode file, Mount mount) {
    boolean open = program.isOpenWithoutLease(write.thread(), file.lastDescriptor, write.path());
    Path named = reach(write.path());
    InodeFlags.byName(open ? program.descriptorLink(write.thread(), file.lastDescriptor) : named)
        .or(() -> open ? InodeFlags.byOpening(named) : Optional.empty())
        .ifPresent(flags -> file.attributes = flags);
    if (file.attributes != null) {
      return file.attributes;
    }
    return mount.type().equals("btrfs") ? InodeFlags.NONE : ofDirectory(write);
  }

  private boolean syncsName(FileCall call, Mount mount) {
    if (!SYNC_DIRECTORIES.contains(mount.type())) {
      return false;
    }
    if (mount.options().stream().anyMatch(DIRECTORY_OPTIONS::contains)) {
      return true;
    }
    // XFS only passes the attribute of a directory on to new files.
    return !mount.type().equals("xfs") && !ofDirectory(call).equals(InodeFlags.NONE);
  }

  private InodeFlags ofDirectory(FileCall call) {
    return directories.computeIfAbsent(
        call.directory(), path -> InodeFlags.byOpening(reach(path + "/.")).orElse(InodeFlags.NONE));
  }

  private Path reach(String path) {
    return root.resolve(KernelFiles.path("." + path));
  }
}
