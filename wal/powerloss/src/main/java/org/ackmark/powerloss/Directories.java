package org.ackmark.powerloss;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.Set;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.CrashedException;
import org.ackmark.wal.sim.SimDisk;

/**
 * Simulates the system calls that create, link, rename and delete directory entries. Error
 * conditions are checked in the same order as on Linux. The caller must hold the file system lock.
 */
final class Directories {
  private final SimDisk disk;
  private final MetadataTable metadata;

  Directories(SimDisk disk, MetadataTable metadata) {
    this.disk = disk;
    this.metadata = metadata;
  }

  /** Creates a file, and returns it open. */
  LogFile createFile(Location at, Metadata initial) throws IOException {
    return create(at, initial, d -> d.create(at.onDisk(), FileMethod.FSYNC));
  }

  void createDirectory(DiskPath path, Set<PosixFilePermission> permissions) throws IOException {
    Location at = PathLookup.locate(path, false);
    create(
        at,
        Metadata.ofNew(permissions),
        d -> {
          d.createDirectory(at.onDisk());
          return d;
        });
  }

  /** A symbolic link is stored as an empty file, so it is complete once its name is durable. */
  void createSymbolicLink(DiskPath link, String target) throws IOException {
    if (target.isEmpty()) {
      throw Errno.ENOENT.at(link);
    }
    PathLookup.checkLength(target, link);
    createFile(PathLookup.locate(link, false), Metadata.ofNewLink(target)).close();
  }

  private <T> T create(Location at, Metadata initial, PowerLossFileSystem.Call<T> creation)
      throws IOException {
    checkFree(at);
    try {
      T created = creation.run(disk);
      metadata.put(disk.entry(at.onDisk()), initial);
      at.touchDirectory();
      return created;
    } catch (CrashedException e) {
      SimDisk left = disk.crash(CrashClass.PROCESS, 0); // the creation may have taken place
      if (left.list(Location.onDisk(at.names().subList(0, at.names().size() - 1)))
          .contains(at.lastName())) {
        metadata.put(left.entry(at.onDisk()), initial);
      }
      throw e;
    }
  }

  private static void checkFree(Location at) throws FileSystemException {
    if (at.exists()) {
      throw Errno.EEXIST.at(at.path());
    }
    if (at.isNameTooLong()) {
      throw Errno.ENAMETOOLONG.at(at.path());
    }
    if (!at.isInWritableDirectory()) {
      throw Errno.EACCES.at(at.path());
    }
  }

  void createLink(DiskPath link, DiskPath existing) throws IOException {
    Location from = PathLookup.locate(existing, false).existing();
    Location to = PathLookup.locate(link, false);
    checkFree(to);
    if (from.isDirectory()) {
      throw Errno.EPERM.at(link, existing);
    }
    disk.link(from.onDisk(), to.onDisk());
    to.touchDirectory();
  }

  void delete(DiskPath path) throws IOException {
    Location at = PathLookup.locate(path, false).existing();
    if (at.lastName().equals("..")) {
      throw new DirectoryNotEmptyException(path.toString());
    }
    if (!at.endsInName()) {
      throw (at.lastName().isEmpty() ? Errno.EBUSY : Errno.EINVAL).at(path);
    }
    if (!at.isInWritableDirectory()) {
      throw Errno.EACCES.at(path);
    }
    disk.delete(at.onDisk());
    at.touchDirectory();
  }

  /** Does what rename(2) does, which replaces the target. */
  void rename(DiskPath source, DiskPath target) throws IOException {
    Location from = PathLookup.locate(source, false);
    Location to = PathLookup.locate(target, false);
    Optional<Errno> obstacle = obstacle(from, to);
    if (obstacle.isPresent()) {
      throw obstacle.get().at(source, target);
    }
    if (!from.isSameFile(to)) {
      disk.rename(from.onDisk(), to.onDisk());
      from.touchDirectory();
      to.touchDirectory();
    }
  }

  /**
   * Returns the error for a rename, if any. {@link SimDisk} rejects a non-empty target directory.
   */
  private static Optional<Errno> obstacle(Location from, Location to) {
    if (!from.endsInName() || !to.endsInName()) {
      return Optional.of(Errno.EBUSY);
    }
    if (!from.exists()) {
      return Optional.of(from.whyMissing());
    }
    if (to.isNameTooLong()) {
      return Optional.of(Errno.ENAMETOOLONG);
    }
    if (to.isBelow(from) || from.isBelow(to)) {
      return Optional.of(to.isBelow(from) ? Errno.EINVAL : Errno.ENOTEMPTY);
    }
    if (from.isSameFile(to)) {
      return Optional.empty();
    }
    if (!from.isInWritableDirectory() || !to.isInWritableDirectory()) {
      return Optional.of(Errno.EACCES);
    }
    if (to.exists() && from.isDirectory() != to.isDirectory()) {
      return Optional.of(to.isDirectory() ? Errno.EISDIR : Errno.ENOTDIR);
    }
    boolean changesDots = from.isDirectory() && from.directory().id() != to.directory().id();
    return changesDots && !from.metadata().permissions().contains(PosixFilePermission.OWNER_WRITE)
        ? Optional.of(Errno.EACCES)
        : Optional.empty();
  }
}
