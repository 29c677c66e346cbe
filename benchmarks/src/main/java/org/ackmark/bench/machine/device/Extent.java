package org.ackmark.bench.machine.device;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A contiguous byte range of a file and its offset on the block device. On btrfs, the offset is a
 * logical file system address, not a device address.
 *
 * @param unwritten whether the range is allocated but not yet written, and therefore reads as zeros
 */
public record Extent(long fileOffset, long deviceOffset, long lengthBytes, boolean unwritten) {
  // The request, the structures and the flags are those of linux/fiemap.h, on all CPUs.
  private static final long FS_IOC_FIEMAP = 0xC020660BL;
  private static final int HEADER_BYTES = 32;
  private static final int LENGTH = 8;
  private static final int MAPPED_EXTENTS = 20;
  private static final int EXTENT_COUNT = 24;
  private static final int EXTENT_BYTES = 56;
  private static final int PHYSICAL = 8;
  private static final int EXTENT_LENGTH = 16;
  private static final int FLAGS = 40;
  private static final int UNWRITTEN = 0x800;

  /** The place is unknown, or the bytes are encoded or lie within metadata. */
  private static final int NO_PLACE = 0x2 | 0x8 | 0x100;

  private static final int BATCH = 256;

  /**
   * Returns the extents of a file in order, without those that have no blocks of their own.
   *
   * @throws IOException if the file can't be opened, or its file system does not report extents
   */
  public static List<Extent> of(Path file) throws IOException {
    int fd = SystemCalls.openOrThrow(file.toString(), SystemCalls.O_RDONLY);
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment map = arena.allocate(HEADER_BYTES + (long) BATCH * EXTENT_BYTES, Long.BYTES);
      List<Extent> extents = new ArrayList<>();
      long next = 0;
      for (int count = BATCH; count == BATCH; ) {
        map.fill((byte) 0);
        map.set(JAVA_LONG, 0, next);
        map.set(JAVA_LONG, LENGTH, Long.MAX_VALUE - next);
        map.set(JAVA_INT, EXTENT_COUNT, BATCH);
        SystemCalls.checked(SystemCalls.ioctl(fd, FS_IOC_FIEMAP, map.address()), "map " + file);
        count = map.get(JAVA_INT, MAPPED_EXTENTS);
        for (long i = 0; i < count; i++) {
          MemorySegment each = map.asSlice(HEADER_BYTES + i * EXTENT_BYTES);
          int flags = each.get(JAVA_INT, FLAGS);
          Extent extent =
              new Extent(
                  each.get(JAVA_LONG, 0),
                  each.get(JAVA_LONG, PHYSICAL),
                  each.get(JAVA_LONG, EXTENT_LENGTH),
                  (flags & UNWRITTEN) != 0);
          next = extent.fileOffset + extent.lengthBytes;
          if ((flags & NO_PLACE) == 0) {
            extents.add(extent);
          }
        }
      }
      return extents;
    } finally {
      SystemCalls.close(fd);
    }
  }
}
