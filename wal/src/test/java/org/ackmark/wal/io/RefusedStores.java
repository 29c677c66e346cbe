package org.ackmark.wal.io;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/**
 * Stores into a mapping whose pages the file system refuses, and says how often the store itself
 * failed: a program of its own, to be run by a JVM that compiles as a server's does.
 */
final class RefusedStores {
  private static final int FILE_BYTES = 1 << 20;
  private static final int BLOCK_BYTES = 4096;
  private static final int STORES = 20_000; // by then the store is compiled into its caller
  private static final int ROUNDS = 10;

  private RefusedStores() {}

  public static void main(String[] args) throws IOException {
    PosixDisk disk = new PosixDisk(Path.of(args[0]));
    int refused = 0;
    try (Arena arena = Arena.ofConfined();
        LogFile plain = disk.create("file", FileMethod.FDATASYNC)) {
      MemorySegment bytes = arena.allocate(BLOCK_BYTES);
      for (int round = 0; round < ROUNDS; round++) {
        plain.resize(FILE_BYTES);
        try (LogFile mapped = disk.open("file", FileMethod.MAPPED)) {
          for (int i = 0; i < STORES; i++) {
            mapped.write(bytes, 0, BLOCK_BYTES, (long) i * BLOCK_BYTES % FILE_BYTES);
          }
          plain.resize(0); // a page beyond the end is refused as one without a block
          refused += isRefused(mapped, bytes) ? 1 : 0;
        }
      }
    }
    System.out.println("refused " + refused + " of " + ROUNDS);
  }

  private static boolean isRefused(LogFile mapped, MemorySegment bytes) {
    try {
      mapped.write(bytes, 0, BLOCK_BYTES, 2 * BLOCK_BYTES);
      return false; // the record would now be acknowledged as safe
    } catch (IOException e) {
      return e.getCause() instanceof InternalError;
    }
  }
}
