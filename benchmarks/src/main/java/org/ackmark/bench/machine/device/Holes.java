package org.ackmark.bench.machine.device;

import java.nio.file.Path;

/** Finds the blocks of a file that were never written, which no API of Java tells. */
public final class Holes {
  private static final int O_NONBLOCK = 0x800; // so that nothing makes it wait
  private static final int ENXIO = 6;

  private Holes() {}

  /**
   * Returns whether all blocks from an offset on are missing or only reserved; false if the file
   * can't tell. Opens the file, but reads nothing. That breaks a lease on it, with a signal to its
   * holder.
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
