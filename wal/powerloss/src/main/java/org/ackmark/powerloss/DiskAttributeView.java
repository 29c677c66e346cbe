package org.ackmark.powerloss;

import java.io.IOException;
import java.nio.file.ProviderMismatchException;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads and sets the attributes of a file, directory or symbolic link on the simulated file system.
 *
 * @param name one of {@link #NAMES}
 * @param follow whether a symbolic link is followed
 */
record DiskAttributeView(String name, DiskPath path, boolean follow)
    implements PosixFileAttributeView {
  static final Map<Class<?>, String> NAMES =
      Map.of(
          BasicFileAttributeView.class, "basic",
          FileOwnerAttributeView.class, "owner",
          PosixFileAttributeView.class, "posix");

  @Override
  public DiskAttributes readAttributes() throws IOException {
    return path.getFileSystem().call(disk -> DiskAttributes.of(PathLookup.find(path, follow)));
  }

  /** Linux can't set the time of a creation. */
  @Override
  public void setTimes(FileTime modified, FileTime accessed, FileTime created) throws IOException {
    if (modified != null || accessed != null) {
      change(at -> {
        at.require(PosixFilePermission.OWNER_READ); // the JDK opens the file for this
        at.metadata(at.metadata().withTimes(modified, accessed));
      });
    }
  }

  @Override
  public void setPermissions(Set<PosixFilePermission> permissions) throws IOException {
    Set<PosixFilePermission> checked = permissionsOf(permissions);
    change(at -> {
      if (at.isSymbolicLink()) {
        throw Errno.ELOOP.at(path);
      }
      at.metadata(at.metadata().with(checked));
    });
  }

  /** Returns the permissions that an attribute's value holds, or throws a ClassCastException. */
  static Set<PosixFilePermission> permissionsOf(Object value) {
    return ((Set<?>) value)
        .stream().map(PosixFilePermission.class::cast).collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public UserPrincipal getOwner() throws IOException {
    return readAttributes().owner();
  }

  @Override
  public void setOwner(UserPrincipal owner) throws IOException {
    keep(DiskUsers.USER, owner);
  }

  @Override
  public void setGroup(GroupPrincipal group) throws IOException {
    keep(DiskUsers.GROUP, group);
  }

  private void keep(UserPrincipal only, UserPrincipal wanted) throws IOException {
    if (!wanted.equals(only)) {
      throw new ProviderMismatchException(
          "principal=%s does not exist on this file system; all files belong to %s"
              .formatted(wanted, only));
    }
    change(at -> {});
  }

  private interface Change {
    void apply(Location at) throws IOException;
  }

  private void change(Change change) throws IOException {
    path.getFileSystem().run(disk -> change.apply(PathLookup.locate(path, follow).existing()));
  }
}
