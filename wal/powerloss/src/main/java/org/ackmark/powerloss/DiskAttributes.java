package org.ackmark.powerloss;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.Set;
import org.ackmark.wal.sim.SimDisk;

/** The attributes of a file, directory or symbolic link at one moment. */
record DiskAttributes(Object fileKey, SimDisk.Entry entry, Metadata metadata)
    implements PosixFileAttributes {

  /** Differs between a file and its copy after a power loss, since both exist in one JVM. */
  private record Key(PowerLossFileSystem fileSystem, long id) {
    @Override
    public String toString() {
      return Long.toString(id);
    }
  }

  static DiskAttributes of(Location at) {
    return new DiskAttributes(
        new Key(at.path().getFileSystem(), at.entry().id()), at.entry(), at.metadata());
  }

  @Override
  public FileTime lastModifiedTime() {
    return metadata.modified();
  }

  @Override
  public FileTime lastAccessTime() {
    return metadata.accessed();
  }

  @Override
  public FileTime creationTime() {
    return metadata.created();
  }

  @Override
  public boolean isRegularFile() {
    return !isDirectory() && !isSymbolicLink();
  }

  @Override
  public boolean isDirectory() {
    return entry.isDirectory();
  }

  @Override
  public boolean isSymbolicLink() {
    return metadata.linkTarget() != null;
  }

  @Override
  public boolean isOther() {
    return false;
  }

  @Override
  public long size() {
    return isSymbolicLink() ? metadata.linkTarget().getBytes(UTF_8).length : entry.sizeBytes();
  }

  @Override
  public UserPrincipal owner() {
    return DiskUsers.USER;
  }

  @Override
  public GroupPrincipal group() {
    return DiskUsers.GROUP;
  }

  @Override
  public Set<PosixFilePermission> permissions() {
    Set<PosixFilePermission> copy = EnumSet.noneOf(PosixFilePermission.class);
    copy.addAll(metadata.permissions());
    return copy;
  }
}
