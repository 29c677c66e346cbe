package org.ackmark.bench.machine.probe;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ackmark.bench.machine.KernelFiles;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.InvalidArgumentException;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;

/**
 * Tests whether a file system accepts {@code O_DIRECT}, and whether direct writes really bypass the
 * page cache. Accepting the flag does not prove that the file system is disk-backed, because tmpfs
 * also accepts it since Linux 6.6.
 */
public final class DirectTrial {
  private static final String FILE_PREFIX = ".ackmark-direct-trial";

  private DirectTrial() {}

  /**
   * Returns why the directory's file system rejects {@code O_DIRECT}; empty if the flag is
   * accepted.
   */
  public static Optional<String> refusal(Path directory) throws IOException {
    Disk disk = new PosixDisk(directory);
    String name = TrialFiles.newName(directory, FILE_PREFIX);
    try (LogFile file = disk.create(name, FileMethod.DIRECT)) {
      write(file, disk.blockBytes());
      return Optional.empty();
    } catch (InvalidArgumentException e) {
      return Optional.of(e.getMessage());
    } finally {
      ZeroedFile.delete(disk, name); // open(2) creates the file before it refuses the flag
    }
  }

  /**
   * Returns whether direct writes go through the page cache, as on btrfs with checksums, on ext4
   * with data=journal, and on ZFS before 2.3; false if {@code O_DIRECT} is refused.
   *
   * <p>Maps a page, then writes it directly. A write that bypasses the cache removes the page from
   * it; any other write leaves it there.
   */
  public static boolean isCached(Path directory) throws IOException {
    if (isZfs(directory)) {
      return isCachedByZfs(KernelFiles.live().sys("module/zfs/version").orElse(""));
    }
    Disk disk = new PosixDisk(directory);
    String name = TrialFiles.newName(directory, FILE_PREFIX);
    try (Arena arena = Arena.ofConfined();
        LogFile buffered = disk.create(name, FileMethod.FDATASYNC);
        FileChannel channel = FileChannel.open(directory.resolve(name))) {
      int blockBytes = disk.blockBytes();
      write(buffered, blockBytes);
      buffered.sync(); // a dirty page would stay
      MemorySegment page = channel.map(MapMode.READ_ONLY, 0, blockBytes, arena);
      page.get(ValueLayout.JAVA_BYTE, 0);
      try (LogFile direct = disk.open(name, FileMethod.DIRECT)) {
        write(direct, blockBytes);
      }
      return page.isLoaded();
    } catch (InvalidArgumentException e) {
      return false;
    } finally {
      ZeroedFile.delete(disk, name);
    }
  }

  private static boolean isZfs(Path directory) {
    try {
      return Files.getFileStore(directory).type().equals("zfs");
    } catch (IOException e) {
      return false; // unknown, as where / is no mount point
    }
  }

  /** ZFS bypasses its cache only for files that are not mapped, so the test can't show it. */
  static boolean isCachedByZfs(String version) {
    Matcher numbers = Pattern.compile("(\\d+)\\.(\\d+).*").matcher(version);
    return numbers.matches()
        && 1000 * Integer.parseInt(numbers.group(1)) + Integer.parseInt(numbers.group(2)) < 2003;
  }

  private static void write(LogFile file, int blockBytes) throws IOException {
    new Payload(blockBytes).write(file, blockBytes, 0);
  }
}
