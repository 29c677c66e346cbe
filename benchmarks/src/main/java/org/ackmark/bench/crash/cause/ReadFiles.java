package org.ackmark.bench.crash.cause;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Uses access times to detect which files a program reads during recovery. A file that is never
 * read, such as a diagnostic log, cannot have caused a recovery failure. Files whose names differ
 * only in numbers or hashes are treated as one file. Not thread-safe.
 */
final class ReadFiles {
  private static final FileTime LONG_AGO = FileTime.fromMillis(1000);
  private static final int STAND_IN_BYTES = 4096;

  private final Set<String> offered = new HashSet<>();
  private final Set<String> read = new HashSet<>();

  /** Lets the program recover a mounted state with these files, and returns whether it passes. */
  boolean passes(Crash crash, Path directory, Collection<String> files) throws IOException {
    return passes(crash, directory, files, 0);
  }

  private boolean passes(Crash crash, Path directory, Collection<String> files, int addedBytes)
      throws IOException {
    Map<String, Long> marked = new HashMap<>();
    for (String name : files) {
      if (staysInside(directory, name) && mark(directory.resolve(name), addedBytes)) {
        marked.put(name, Files.size(directory.resolve(name)));
      }
    }
    boolean passes = crash.passes(directory);
    for (String name : marked.keySet()) {
      boolean used = wasUsed(directory.resolve(name));
      for (String part = name; !part.equals(Names.TOP); part = Names.folder(part)) {
        if (marked.get(name) > 0) { // a recovery may skip an empty file that it needs
          offered.add(Names.pattern(part));
        }
        if (used) {
          read.add(Names.pattern(part));
        }
      }
    }
    return passes;
  }

  /** Gives content to the files that were always empty and never read, and tries them again. */
  void tryFilled(Crash crash, Collection<String> files) throws IOException {
    List<String> unknown =
        files.stream()
            .filter(name ->
                !offered.contains(Names.pattern(name)) && !read.contains(Names.pattern(name)))
            .toList();
    if (!unknown.isEmpty()) {
      crash.mount(directory -> passes(crash, directory, unknown, STAND_IN_BYTES));
    }
  }

  /**
   * In a crash state, a directory of the program may still be a symbolic link to a host directory.
   */
  static boolean staysInside(Path directory, String name) {
    for (String part = name; !part.equals(Names.TOP); part = Names.folder(part)) {
      if (Files.isSymbolicLink(directory.resolve(part))) {
        return false;
      }
    }
    return true;
  }

  private static boolean mark(Path file, int addedBytes) {
    try {
      if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        Files.createDirectories(file.getParent());
        Files.createFile(file);
      }
      if (!Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
        return false;
      }
      Files.write(file, new byte[addedBytes], StandardOpenOption.APPEND);
      Files.getFileAttributeView(file, BasicFileAttributeView.class).setTimes(null, LONG_AGO, null);
      return true;
    } catch (IOException damagedOrFull) { // then nothing is learned about this file
      return false;
    }
  }

  private static boolean wasUsed(Path file) throws IOException {
    try {
      return !Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
          .lastAccessTime()
          .equals(LONG_AGO);
    } catch (FileSystemException moved) {
      return true;
    }
  }

  /**
   * Returns whether recoveries left a file alone under all its names. They never do if they read
   * nothing at all, as it seems on a file system with {@code noatime}.
   */
  boolean ignores(Collection<String> names) {
    return !read.isEmpty()
        && names.stream().map(Names::pattern).anyMatch(offered::contains)
        && names.stream().map(Names::pattern).noneMatch(read::contains);
  }
}
