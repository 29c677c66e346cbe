package org.ackmark.bench.machine;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ackmark.wal.io.PosixDisk;

/**
 * A mounted file system, parsed from one line of {@code /proc/self/mountinfo} (proc(5)).
 *
 * @param device the device number as {@code major:minor}; a major number of 0 does not refer to a
 *     block device
 * @param root the directory of the file system that forms the root of this mount
 * @param point the mount point
 * @param type type of the file system, such as {@code ext4}
 * @param source the mounted device or directory, such as {@code /dev/sda1}
 * @param options options of the mount and of the file system, without duplicates
 */
public record Mount(
    String device, String root, Path point, String type, String source, List<String> options) {
  private static final Set<String> MEMORY =
      Set.of("tmpfs", "ramfs", "devtmpfs", "hugetlbfs", "rootfs");
  private static final Set<String> NETWORK =
      Set.of(
          ("nfs nfs4 cifs smb3 smbfs ceph 9p virtiofs afs glusterfs lustre ocfs2 gfs2 beegfs gpfs"
                  + " orangefs vboxsf vmhgfs")
              .split(" ", -1));

  /** NTFS and exFAT drivers in user space have the type {@code fuseblk}. */
  private static final Set<String> USER_PROCESS = Set.of("fuse", "fuseblk");

  /** Returns the mounts that this process sees, in the order of mounting. */
  public static List<Mount> all(KernelFiles files) {
    return MountTable.read(files).mounts();
  }

  /** Returns the mounts in the {@code mountinfo} of any process; none if it has ended. */
  public static List<Mount> in(Path mountinfo) {
    return MountTable.read(mountinfo).mounts();
  }

  /** Returns whether its files are only in memory. */
  public boolean memory() {
    return MEMORY.contains(type);
  }

  /** Returns whether another machine or a user process serves its files. */
  public boolean remote() {
    return NETWORK.contains(type) || USER_PROCESS.contains(type) || type.startsWith("fuse.");
  }

  /** Returns whether each write goes to new blocks, so that preallocation does not help. */
  public boolean copiesOnWrite() {
    return PosixDisk.copiesOnWrite(type);
  }

  /** Returns the directory to which an overlay writes, as it was named when mounting. */
  public Optional<Path> upperDirectory() {
    return option("upperdir").map(upper -> KernelFiles.path(upper.replaceAll("\\\\(.)", "$1")));
  }

  Optional<String> option(String key) {
    return options.stream()
        .filter(option -> option.startsWith(key + "="))
        .map(option -> MountTable.unescape(option.substring(key.length() + 1)))
        .findFirst();
  }
}
