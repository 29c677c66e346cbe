package org.ackmark.powerloss;

import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/**
 * The permissions, timestamps and symbolic link target of a simulated file or directory.
 *
 * @param linkTarget where a symbolic link points; null if the file is not a symbolic link
 */
record Metadata(
    Set<PosixFilePermission> permissions,
    FileTime created,
    FileTime modified,
    FileTime accessed,
    String linkTarget) {
  static final Set<PosixFilePermission> OF_FILE = PosixFilePermissions.fromString("rw-r--r--");
  static final Set<PosixFilePermission> OF_DIRECTORY = PosixFilePermissions.fromString("rwxr-xr-x");

  private static final Set<PosixFilePermission> UMASK =
      PosixFilePermissions.fromString("----w--w-");

  Metadata {
    permissions = Set.copyOf(permissions);
  }

  /** Returns the metadata for a new file or directory, applying umask 022. */
  static Metadata ofNew(Set<PosixFilePermission> wanted) {
    Set<PosixFilePermission> permissions = new HashSet<>(wanted);
    permissions.removeAll(UMASK);
    FileTime now = now();
    return new Metadata(permissions, now, now, now, null);
  }

  static Metadata ofNewLink(String target) {
    FileTime now = now();
    return new Metadata(EnumSet.allOf(PosixFilePermission.class), now, now, now, target);
  }

  /**
   * Returns default metadata, for the root and for files created directly on the underlying disk.
   */
  static Metadata ofUnknown(boolean isDirectory) {
    FileTime never = FileTime.fromMillis(0);
    return new Metadata(isDirectory ? OF_DIRECTORY : OF_FILE, never, never, never, null);
  }

  static FileTime now() {
    return FileTime.from(Instant.now());
  }

  Metadata with(Set<PosixFilePermission> newPermissions) {
    return new Metadata(newPermissions, created, modified, accessed, linkTarget);
  }

  /** Returns a copy with new timestamps; a null argument keeps the current value. */
  Metadata withTimes(FileTime newModified, FileTime newAccessed) {
    return new Metadata(
        permissions,
        created,
        newModified == null ? modified : newModified,
        newAccessed == null ? accessed : newAccessed,
        linkTarget);
  }
}
