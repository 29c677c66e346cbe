package org.ackmark.wal.io;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small sync of a mapping must not write the whole large folio in which its bytes lie. */
class MappedFolioTest {
  private static final Path THREAD_IO = Path.of("/proc/thread-self/io");
  private static final int FILE_BYTES = 4 << 20;
  private static final int RECORD_BYTES = 1064;
  private static final int COMMITS = 50;
  private static final long MAX_BYTES_PER_COMMIT = 4 * MemoryCalls.PAGE_BYTES;

  /** The commits cross from one folio of 1 or 2 MiB into the next. */
  private static final long FIRST_OFFSET = (2 << 20) - COMMITS / 2 * RECORD_BYTES;

  @TempDir private Path directory;

  private interface Commit {
    void at(long offset) throws IOException;
  }

  @Test
  void shouldNotDirtyAWholeFolioForEachSmallCommit() throws IOException {
    PosixDisk disk = new PosixDisk(directory);
    assumeTrue(Files.isReadable(THREAD_IO), "SKIPPED: this kernel does not count dirtied bytes");
    assumeFalse(disk.copiesOnWrite(), "SKIPPED: here each sync also writes trees of metadata");
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment record = arena.allocate(RECORD_BYTES).fill((byte) 7);
      try (LogFile file = disk.create("file", FileMethod.FDATASYNC)) {
        file.write(arena.allocate(FILE_BYTES), 0, FILE_BYTES, 0);
        file.sync();
      }
      assumeTrue(
          bytesPerPlainCommit(record) > MAX_BYTES_PER_COMMIT,
          "SKIPPED: this file system keeps no large folios");

      try (LogFile file = disk.open("file", FileMethod.MAPPED)) {
        long bytes =
            bytesPerCommit(offset -> {
              file.write(record, 0, RECORD_BYTES, offset);
              file.sync();
            });
        assertTrue(bytes <= MAX_BYTES_PER_COMMIT, "bytesPerCommit=" + bytes);
      }
    }
  }

  /** The control: the same commits through the JDK's mapping. */
  private long bytesPerPlainCommit(MemorySegment record) throws IOException {
    try (Arena arena = Arena.ofConfined();
        FileChannel channel =
            FileChannel.open(
                directory.resolve("file"), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      MemorySegment mapping = channel.map(FileChannel.MapMode.READ_WRITE, 0, FILE_BYTES, arena);
      return bytesPerCommit(
          offset -> mapping.asSlice(offset, RECORD_BYTES).copyFrom(record).force());
    }
  }

  /** Leaves out the first commit, before which nobody knows that syncs will be small. */
  private static long bytesPerCommit(Commit commit) throws IOException {
    commit.at(FIRST_OFFSET);
    long before = dirtiedBytes();
    for (long i = 1; i <= COMMITS; i++) {
      commit.at(FIRST_OFFSET + i * RECORD_BYTES);
    }
    return (dirtiedBytes() - before) / COMMITS;
  }

  private static long dirtiedBytes() throws IOException {
    return Files.readAllLines(THREAD_IO).stream()
        .filter(line -> line.startsWith("write_bytes: "))
        .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
        .sum();
  }
}
