package org.ackmark.wal.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.ChildJvm;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a mapping asks of kernels and file systems. */
class MappedLogFileIT {
  private static final int FILE_BYTES = 1 << 20;

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"4096, 69632", "16384, 65536", "65536, 65536"})
  void shouldSyncFromThePageBoundaryOfTheKernel(long pageBytes, long from) {
    assertEquals(from, MappedLogFile.firstPageAt(70_000, pageBytes));
  }

  /** Compiled code goes on for a while before the JVM notifies it of the fault. */
  @Test
  void shouldFailTheVeryStoreWhosePageIsRefused() throws Exception {
    List<String> flags = new ArrayList<>(ManagementFactory.getRuntimeMXBean().getInputArguments());
    flags.removeIf(flag -> !flag.startsWith("--"));
    flags.addAll(List.of("-XX:-TieredCompilation", "-XX:-BackgroundCompilation"));

    String said = ChildJvm.run(RefusedStores.class, directory, flags);

    assertTrue(said.endsWith("refused 10 of 10\n"), said);
  }

  /** Else its blocks stay taken, deleted or not, until the process ends. */
  @Test
  void shouldLeaveNoMappingOfAClosedFile() throws IOException {
    PosixDisk disk = new PosixDisk(directory);
    try (LogFile plain = disk.create("file", FileMethod.FDATASYNC)) {
      plain.resize(FILE_BYTES);
    }
    String path = directory.toRealPath().resolve("file").toString();
    try (Arena arena = Arena.ofConfined()) {
      LogFile mapped = disk.open("file", FileMethod.MAPPED);
      assertTrue(isMapped(path));
      mapped.close();
      long stuckNs = System.nanoTime() + 30_000_000_000L;
      while (isMapped(path) && System.nanoTime() < stuckNs) {
        Thread.yield(); // the library has a thread for it
      }
      assertFalse(isMapped(path));

      MemorySegment bytes = arena.allocate(8);
      assertThrows(ClosedChannelException.class, () -> mapped.write(bytes, 0, 8, 0));
      assertThrows(ClosedChannelException.class, mapped::sync);
      mapped.close();
    }
  }

  @Test
  void shouldFailLikeAFileWhereTheMappingDoesNotFitIntoMemory() throws IOException {
    Path memory = Path.of("/dev/shm"); // disks refuse a file as large as that
    assumeTrue(Files.isWritable(memory), "needs " + memory);
    Path folder = Files.createTempDirectory(memory, "ackmark");
    PosixDisk disk = new PosixDisk(folder);
    try {
      try (LogFile plain = disk.create("file", FileMethod.FDATASYNC)) {
        plain.resize(1L << 50);
      }
      IOException refusal =
          assertThrows(IOException.class, () -> disk.open("file", FileMethod.MAPPED));
      assertTrue(refusal.getMessage().startsWith("map " + folder), refusal::getMessage);
    } finally {
      disk.delete("file");
      Files.delete(folder);
    }
  }

  private static boolean isMapped(String path) throws IOException {
    return Files.readString(Path.of("/proc/self/maps")).contains(path);
  }
}
