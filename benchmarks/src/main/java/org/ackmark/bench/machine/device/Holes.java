package org.ackmark.bench.machine.device;

import java.nio.file.Path;

/**
 * Detects holes and unwritten preallocated blocks in a file with {@code lseek(SEEK_DATA)}, for
 * which Java has no API.
 */
public final class Holes {
  private static final int O_NONBLOCK = 0x800; // so that nothing makes it wait
  private static final int ENXIO = 6;

  private Holes() {}

  /**
   * Returns whether all blocks from an offset on are holes or only preallocated; false if that
   * can't be determined. Opens the file, but reads nothing. Opening breaks any lease on the file
   * and signals the lease holder.
   */
  public static boolean from(Path file, long offset) {
    int fd = SystemCalls.open(file.toString(), SystemCalls.O_RDONLY | O_NONBLOCK);
    if (fd < 0) {
      return false;
    }
    long data = SystemCalls.lseek(fd, offset, SystemCalls.SEEK_DATA);
    SystemCalls.close(fd);
    return data == -ENXIO;
  }
}
