package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.ackmark.bench.machine.Compression;
import org.ackmark.bench.machine.PageCache;
import org.ackmark.bench.process.DirectoryTrees;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecoveryTest {
  private static final long WITHIN_NS = 1_000_000_000;

  @Test
  void shouldNotReplayZerosOrFromThePageCache(@TempDir Path folder)
      throws IOException, InterruptedException {
    assumeTrue(PageCache.evict(folder), "this file system keeps its files in memory");
    String note = Recovery.measured(folder, WITHIN_NS, 4096, false).note(1000);
    assertTrue(note.contains("with a cold page cache"), note);
    try (Stream<Path> files =
            Files.list(folder.resolve("log")).filter(f -> f.toFile().length() > 1 << 20);
        InputStream first = Files.newInputStream(files.sorted().findFirst().orElseThrow())) {
      assertFalse(Compression.shrinks(first.readNBytes(1 << 20)));
    }
  }

  @Test
  void shouldNotHideThatTheLogStayedInMemory() throws IOException, InterruptedException {
    Path memory = Path.of("/dev/shm");
    assumeTrue(memory.toFile().getUsableSpace() > 512 << 20, "no room on tmpfs");
    Path folder = Files.createTempDirectory(memory, "recovery-test-");
    try {
      String note = Recovery.measured(folder, WITHIN_NS, 4096, true).note(1000);
      assertTrue(note.contains("could not be evicted from the page cache"), note);
    } finally {
      DirectoryTrees.delete(folder);
    }
  }
}
