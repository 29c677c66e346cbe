package org.ackmark.powerloss;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.FileSystemException;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;
import org.ackmark.wal.sim.SimDisk;

/**
 * The result of resolving a path on the simulated file system. The file need not exist. Valid only
 * while the file system lock is held.
 *
 * @param path the path as it was given, for messages
 * @param names the path elements from the root, with symbolic links, "." and ".." resolved
 * @param directory the directory in which the last name was looked up
 * @param entry the file or directory found; null if it does not exist
 * @param lastName the last element looked up, which may be "." or ".."; empty for the root
 */
record Location(
    DiskPath path,
    List<String> names,
    SimDisk.Entry directory,
    SimDisk.Entry entry,
    String lastName) {
  private static final int NAME_MAX_BYTES = 255;

  /** Returns the path as {@link SimDisk} takes it. */
  String onDisk() {
    return onDisk(names);
  }

  static String onDisk(List<String> names) {
    return names.isEmpty() ? "." : "/" + String.join("/", names);
  }

  boolean exists() {
    return entry != null;
  }

  /** Returns this, or throws if nothing is there. */
  Location existing() throws FileSystemException {
    if (entry == null) {
      throw whyMissing().at(path);
    }
    return this;
  }

  boolean isNameTooLong() {
    return lastName.getBytes(UTF_8).length > NAME_MAX_BYTES;
  }

  Errno whyMissing() {
    return isNameTooLong() ? Errno.ENAMETOOLONG : Errno.ENOENT;
  }

  boolean isDirectory() {
    return entry != null && entry.isDirectory();
  }

  boolean isSymbolicLink() {
    return entry != null && metadata().linkTarget() != null;
  }

  /** Returns whether the path ends in a name that can be removed, unlike the top and dots. */
  boolean endsInName() {
    return !Set.of("", ".", "..").contains(lastName);
  }

  boolean isSameFile(Location other) {
    return entry != null && other.entry != null && entry.id() == other.entry.id();
  }

  /** Returns whether this is somewhere below {@code other}. */
  boolean isBelow(Location other) {
    return names.size() > other.names.size()
        && names.subList(0, other.names.size()).equals(other.names);
  }

  Metadata metadata() {
    return table().get(entry);
  }

  void metadata(Metadata metadata) {
    table().put(entry, metadata);
  }

  /** Throws unless the file or directory grants this to its owner. */
  void require(PosixFilePermission permission) throws FileSystemException {
    if (!metadata().permissions().contains(permission)) {
      throw Errno.EACCES.at(path);
    }
  }

  /** Returns whether the last name may be added to its directory, or removed from it. */
  boolean isInWritableDirectory() {
    return table().get(directory).permissions().contains(PosixFilePermission.OWNER_WRITE);
  }

  void touchDirectory() {
    table().touch(directory);
  }

  private MetadataTable table() {
    return path.getFileSystem().metadata();
  }
}
