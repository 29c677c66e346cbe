package org.ackmark.wal.store;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.ackmark.wal.directory.ReplicaDirectory;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.PosixDisk;

/**
 * Who besides its owner can read a log or store, by the modes of its directory and its files.
 *
 * @param group the ID of the group that can; {@link #NONE} if there is none
 */
record Readers(boolean everybody, int group) {
  private static final int NONE = -1;
  private static final Readers ALL = new Readers(true, NONE);

  private static final int GROUP = 0b111_000;
  private static final int OTHERS = 0b000_111;
  private static final int READ = 0b100_100;

  static Readers of(Disk source) throws IOException {
    if (!hasModes(source)) {
      return ALL;
    }
    Path directory = source.path().get();
    int mode = (int) Files.getAttribute(directory, "unix:mode");
    int group = (int) Files.getAttribute(directory, "unix:gid");
    int reading = READ & mode & (mode << 2); // a directory must also be searchable
    for (String name : source.list().stream().filter(CopyTarget::isOfLogOrStore).toList()) {
      try {
        Map<String, Object> file = Files.readAttributes(directory.resolve(name), "unix:mode,gid");
        reading &= (int) file.get("mode");
        group = file.get("gid").equals(group) ? group : NONE;
      } catch (NoSuchFileException e) {
        // a live source has removed it
      }
    }
    return new Readers(reading == READ, (reading & GROUP) == 0 ? NONE : group);
  }

  private static boolean hasModes(Disk disk) {
    return disk.path()
        .filter(path -> path.getFileSystem().supportedFileAttributeViews().contains("unix"))
        .isPresent();
  }

  /**
   * Closes a file that this process has just created in a copy, before anything is written to it.
   */
  void confineNew(Disk target, String name) throws IOException {
    if (!everybody && hasModes(target)) {
      confine(target.path().get().resolve(name));
    }
  }

  /**
   * Closes the directory and the files of a copy, as far as they have the owner of {@code ownFile}.
   * Only its owner may change a volume that a group shares.
   */
  void confineAll(Disk target, String ownFile) throws IOException {
    if (everybody || !hasModes(target)) {
      return;
    }
    Path directory = target.path().get();
    List<Path> paths = new ArrayList<>(List.of(directory));
    for (String name : target.list()) {
      if (CopyTarget.isOfLogOrStore(name)
          || name.equals(PosixDisk.LOCK_NAME)
          || (name.equals(ReplicaDirectory.TERMS) && ReplicaDirectory.holdsTerms(target))) {
        paths.add(directory.resolve(name));
      }
    }
    UserPrincipal self = Files.getOwner(directory.resolve(ownFile));
    for (Path path : paths) {
      if (Files.getOwner(path).equals(self)) {
        confine(path);
      }
    }
  }

  private void confine(Path path) throws IOException {
    int mode = (int) Files.getAttribute(path, "unix:mode");
    int closed = Files.getAttribute(path, "unix:gid").equals(group) ? OTHERS : GROUP | OTHERS;
    try {
      if ((mode & closed) != 0) {
        Files.setAttribute(path, "unix:mode", mode & ~closed);
      }
    } catch (FileSystemException e) {
      throw new IOException(
          "path="
              + path
              + " can't be made as private as the source; use a file system that stores modes",
          e);
    }
  }
}
