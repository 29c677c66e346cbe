package org.ackmark.bench.machine.device;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The attributes of chattr(1) that make changes synchronous, for which Java has no API.
 *
 * @param sync the attribute {@code S}
 * @param directorySync the attribute {@code D}
 */
public record InodeFlags(boolean sync, boolean directorySync) {
  public static final InodeFlags NONE = new InodeFlags(false, false);

  private static final int O_NONBLOCK = 0x800;
  private static final int FS_SYNC_FL = 0x8;
  private static final int FS_DIRSYNC_FL = 0x10000;
  private static final long FS_XFLAG_SYNC = 0x20;
  private static final int FILE_ATTR_LONGS = 3;

  /**
   * Reads those of a regular file without opening it; empty if it is gone, or before Linux 6.17.
   */
  public static Optional<InodeFlags> byName(Path file) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment attributes = arena.allocate(ValueLayout.JAVA_LONG, FILE_ATTR_LONGS);
      if (SystemCalls.fileAttributes(file.toString(), attributes) < 0) {
        return Optional.empty();
      }
      long flags = attributes.get(ValueLayout.JAVA_LONG, 0);
      return Optional.of(new InodeFlags((flags & FS_XFLAG_SYNC) != 0, false));
    }
  }

  /** Reads those of a file or a directory; empty if that fails. Breaks any lease on the file. */
  public static Optional<InodeFlags> byOpening(Path file) {
    int fd = SystemCalls.open(file.toString(), SystemCalls.O_RDONLY | O_NONBLOCK);
    if (fd < 0) {
      return Optional.empty();
    }
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment answer = arena.allocate(ValueLayout.JAVA_LONG);
      if (SystemCalls.ioctl(fd, IoctlNumbers.HERE.inodeFlags(), answer.address()) < 0) {
        return Optional.empty();
      }
      int flags = answer.get(ValueLayout.JAVA_INT, 0);
      return Optional.of(new InodeFlags((flags & FS_SYNC_FL) != 0, (flags & FS_DIRSYNC_FL) != 0));
    } finally {
      SystemCalls.close(fd);
    }
  }
}
