package org.ackmark.bench.machine.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ackmark.bench.machine.DirectoryLock;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.bench.machine.MeasuredDirectory;

/**
 * Detects other running Ackmark or JMH benchmarks by their file locks. Reads {@code /proc/locks}
 * instead of opening the lock files. This process may hold one of the locks itself, and a POSIX
 * lock is released when its owner closes any descriptor of the file.
 */
final class OtherRuns {
  private static final Pattern LOCK = // process, device and inode
      Pattern.compile(" (-?\\d+) ([0-9a-f]+:[0-9a-f]+):(\\d+) ");

  private OtherRuns() {}

  static List<String> find(Path directory, KernelFiles files) {
    List<String> found = new ArrayList<>();
    holder(directory.resolve(DirectoryLock.FILE), files)
        .ifPresent(pid -> found.add("another ackmark in this directory, process " + pid));
    Stream.of(System.getProperty("java.io.tmpdir"), "/tmp") // other JVMs ignore TMPDIR
        .distinct()
        .flatMap(temporary -> holder(Path.of(temporary, "jmh.lock"), files).stream())
        .forEach(pid -> found.add("JMH, process " + pid));
    return found;
  }

  /** Returns the id of another process that holds a lock on {@code file}. */
  static Optional<Long> holder(Path file, KernelFiles files) {
    List<String> wanted = places(file, files);
    for (String line : KernelFiles.lines(files.proc().resolve("locks"))) {
      Matcher lock = LOCK.matcher(line);
      if (lock.find() && wanted.contains(lock.group(2) + ":" + lock.group(3))) {
        long pid = Long.parseLong(lock.group(1));
        if (pid != ProcessHandle.current().pid() && mayHaveOpen(pid, file, files)) {
          return Optional.of(pid);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns device and inode of a file as the table may show them. The table shows the mounted
   * device; on btrfs the file itself reports another one, the number of its subvolume.
   */
  private static List<String> places(Path file, KernelFiles files) {
    Optional<String> own = deviceAndInode(file);
    Optional<String> mounted =
        MeasuredDirectory.of(file, files)
            .mount()
            .flatMap(mount -> own.map(each -> hexadecimal(mount.device()) + inode(each)));
    return Stream.of(own, mounted).flatMap(Optional::stream).toList();
  }

  private static String inode(String place) {
    return place.substring(place.lastIndexOf(':'));
  }

  private static String hexadecimal(String device) {
    String[] numbers = device.split(":", -1);
    return String.format(
        Locale.ROOT, "%02x:%02x", Long.parseLong(numbers[0]), Long.parseLong(numbers[1]));
  }

  /**
   * Returns whether a process has the file open, or may have it: files of two subvolumes can have
   * the same inode, and another user's descriptors can't be read.
   */
  private static boolean mayHaveOpen(long pid, Path file, KernelFiles files) {
    List<Path> open = KernelFiles.entries(files.proc().resolve(pid + "/fd")).toList();
    return open.isEmpty() || open.stream().anyMatch(descriptor -> isSame(descriptor, file));
  }

  private static boolean isSame(Path descriptor, Path file) {
    try {
      return Files.isSameFile(descriptor, file);
    } catch (IOException e) {
      return false; // closed meanwhile, or not a file
    }
  }

  /** Returns device and inode in the format of the table; see makedev(3). */
  static Optional<String> deviceAndInode(Path file) {
    try {
      long device = (Long) Files.getAttribute(file, "unix:dev");
      long inode = (Long) Files.getAttribute(file, "unix:ino");
      long major = ((device >>> 8) & 0xfffL) | ((device >>> 32) & ~0xfffL);
      long minor = (device & 0xffL) | ((device >>> 12) & 0xffffff00L);
      return Optional.of(String.format(Locale.ROOT, "%02x:%02x:%d", major, minor, inode));
    } catch (IOException | UnsupportedOperationException e) {
      return Optional.empty();
    }
  }
}
