package org.ackmark.powerloss;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.ackmark.wal.sim.SimDisk;

/**
 * Resolves a path on the simulated file system one element at a time, as described in
 * path_resolution(7). The caller must hold the file system lock.
 */
final class PathLookup {
  private static final int PATH_MAX_BYTES = 4095;
  private static final int MAX_LINKS = 40;

  private final DiskPath path;
  private final SimDisk disk;
  private final boolean searchesForDots; // the kernel does, the C library does not
  private final Deque<String> ahead = new ArrayDeque<>();
  private final List<String> behind = new ArrayList<>();
  private int links;

  private PathLookup(DiskPath path, boolean searchesForDots) {
    this.searchesForDots = searchesForDots;
    this.path = path;
    this.disk = path.getFileSystem().disk();
  }

  /**
   * Returns where a path leads. Only its last name may be missing.
   *
   * @param follow whether a symbolic link is followed if it is the last name
   */
  static Location locate(DiskPath path, boolean follow) throws IOException {
    checkLength(path.plainText(), path);
    return new PathLookup(path, true).walk(follow);
  }

  /**
   * Returns where an existing file is. A path through a file counts as missing, as where the JDK
   * reads attributes.
   */
  static Location find(DiskPath path, boolean follow) throws IOException {
    try {
      return locate(path, follow).existing();
    } catch (FileSystemException e) {
      throw Errno.ENOTDIR.isReasonOf(e) ? Errno.ENOENT.at(path) : e;
    }
  }

  /** Returns the names that realpath(3) returns. It takes a path of any length. */
  static List<String> realNames(DiskPath path) throws IOException {
    return new PathLookup(path, false).walk(true).existing().names();
  }

  static boolean follows(LinkOption... options) {
    return !List.of(options).contains(LinkOption.NOFOLLOW_LINKS);
  }

  /** Throws if the kernel would not take a text as a path; {@code subject} is for the message. */
  static void checkLength(String text, Path subject) throws FileSystemException {
    if (text.getBytes(UTF_8).length > PATH_MAX_BYTES) {
      throw Errno.ENAMETOOLONG.at(subject);
    }
  }

  private Location walk(boolean follow) throws IOException {
    Location at = enter(path.plainText().isEmpty() ? "." : path.plainText());
    while (!ahead.isEmpty()) {
      at = step(at, ahead.removeFirst());
      if (at.isSymbolicLink() && (follow || !ahead.isEmpty())) {
        if (++links > MAX_LINKS) {
          throw Errno.ELOOP.at(path);
        }
        behind.removeLast();
        at = enter(at.metadata().linkTarget());
      }
    }
    return at;
  }

  /** Puts the names of a path before those ahead, and returns the directory that they start in. */
  private Location enter(String text) throws IOException {
    if (text.startsWith("/")) {
      behind.clear();
    }
    DiskPath.split(text).reversed().forEach(ahead::addFirst);
    SimDisk.Entry start = entry();
    return new Location(path, List.copyOf(behind), start, start, "");
  }

  private Location step(Location from, String name) throws IOException {
    if (!from.existing().isDirectory()) {
      throw Errno.ENOTDIR.at(path);
    }
    if (searchesForDots || !(name.equals(".") || name.equals(".."))) {
      from.require(PosixFilePermission.OWNER_EXECUTE);
    }
    if (name.equals("..") && !behind.isEmpty()) {
      behind.removeLast();
    } else if (!name.equals("..") && !name.equals(".")) {
      behind.add(name);
    }
    return new Location(path, List.copyOf(behind), from.entry(), entry(), name);
  }

  private SimDisk.Entry entry() throws IOException {
    try {
      return disk.entry(Location.onDisk(behind));
    } catch (NoSuchFileException e) {
      return null;
    }
  }
}
