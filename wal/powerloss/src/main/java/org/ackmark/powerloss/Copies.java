package org.ackmark.powerloss;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;

/**
 * Copies and moves files on the simulated file system, using the same system call sequence as the
 * JDK on Linux. Without {@code ATOMIC_MOVE}, an existing target is deleted first. The caller must
 * hold the file system lock.
 */
final class Copies {
  private final Directories directories;

  Copies(Directories directories) {
    this.directories = directories;
  }

  void copy(DiskPath source, DiskPath target, CopyOption... options) throws IOException {
    Set<CopyOption> chosen = checked(Set.of(REPLACE_EXISTING, COPY_ATTRIBUTES), options);
    Location from = PathLookup.find(source, !chosen.contains(LinkOption.NOFOLLOW_LINKS));
    from.require(PosixFilePermission.OWNER_READ);
    Metadata original = from.metadata();
    if (!makeRoom(from, target, chosen)) {
      return;
    }
    if (from.isSymbolicLink()) {
      PathLookup.locate(source, false).existing(); // the way to it may have led through the target
      directories.createSymbolicLink(target, original.linkTarget());
      return;
    }
    if (from.isDirectory()) {
      directories.createDirectory(target, original.permissions());
    } else {
      PathLookup.locate(target, false); // a channel would report a wrong path in other words
      copyFile(source, target, original.permissions());
    }
    if (chosen.contains(COPY_ATTRIBUTES)) {
      Location copy = PathLookup.find(target, false);
      copy.metadata(
          copy.metadata()
              .with(original.permissions())
              .withTimes(original.modified(), original.accessed()));
    }
  }

  private void copyFile(DiskPath source, DiskPath target, Set<PosixFilePermission> permissions)
      throws IOException {
    try (FileChannel from =
            DiskChannel.uninterruptible(OpenFile.open(source, Set.of(READ), permissions));
        FileChannel to =
            DiskChannel.uninterruptible(
                OpenFile.open(target, Set.of(WRITE, CREATE_NEW), permissions))) {
      try {
        long done = 0;
        while (done < from.size()) {
          done += from.transferTo(done, from.size() - done, to);
        }
      } catch (IOException e) {
        deleteAfter(e, target);
        throw e;
      }
    }
  }

  /** The JDK leaves no half copy behind, such as on a full disk. */
  private void deleteAfter(IOException failure, DiskPath target) {
    try {
      directories.delete(target);
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  void move(DiskPath source, DiskPath target, CopyOption... options) throws IOException {
    Set<CopyOption> chosen = checked(Set.of(REPLACE_EXISTING, ATOMIC_MOVE), options);
    if (!chosen.contains(ATOMIC_MOVE)) {
      Location from = PathLookup.find(source, false);
      if (from.isDirectory()) {
        from.require(PosixFilePermission.OWNER_WRITE);
      }
      if (!makeRoom(from, target, chosen)) {
        return;
      }
    }
    directories.rename(source, target);
  }

  private static Set<CopyOption> checked(Set<CopyOption> known, CopyOption... options) {
    Set<CopyOption> chosen = Set.copyOf(List.of(options));
    for (CopyOption option : chosen) {
      if (!known.contains(option) && option != LinkOption.NOFOLLOW_LINKS) {
        throw new UnsupportedOperationException(
            "option=" + option + " is not supported for this copy or move");
      }
    }
    return chosen;
  }

  /** Deletes a file that is to be replaced. Returns false when both paths are the same file. */
  private boolean makeRoom(Location from, DiskPath target, Set<CopyOption> options)
      throws IOException {
    Location old;
    try {
      old = PathLookup.find(target, false);
    } catch (FileSystemException e) {
      return true; // if the path is wrong, the call that follows says so
    }
    if (old.isSameFile(from)) {
      return false;
    }
    if (!options.contains(REPLACE_EXISTING)) {
      throw Errno.EEXIST.at(target);
    }
    directories.delete(target);
    return true;
  }
}
