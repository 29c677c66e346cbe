package org.ackmark.bench.machine;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.ackmark.bench.process.DirectoryTrees;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PageCacheTest {
  @TempDir Path folder;

  private Path fileOnADisk() throws IOException {
    String type = MeasuredDirectory.of(folder).fileSystem();
    assumeTrue(Set.of("ext4", "xfs", "btrfs").contains(type), "the folder is on " + type);
    Path below = Files.createDirectory(folder.resolve("below"));
    return Files.write(below.resolve("file"), new byte[(1 << 20) + 1]);
  }

  @Test
  void shouldNotLeaveUnsyncedPagesInTheCache() throws IOException {
    Path file = fileOnADisk();
    Files.createFile(folder.resolve("empty"));
    CacheCalls calls = CacheCalls.link().orElseThrow();
    assertTrue(calls.mayBeCached(file));
    assertTrue(PageCache.evict(folder));
    assertFalse(calls.mayBeCached(file));
  }

  @Test
  void shouldDropLargeFilesButNotTouchALock() throws IOException {
    Path file = fileOnADisk();
    Path lock = Files.write(folder.resolve("lock"), new byte[1]);
    DirectoryTrees.sync(folder, true);
    PageCache.dropClean(folder);
    CacheCalls calls = CacheCalls.link().orElseThrow();
    assertFalse(calls.mayBeCached(file));
    assertTrue(calls.mayBeCached(lock));
  }

  @Test
  void shouldNotClaimToHaveDroppedMappedPages() throws IOException {
    try (FileChannel channel = FileChannel.open(fileOnADisk());
        Arena arena = Arena.ofConfined()) {
      channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena).load();
      assertFalse(PageCache.evict(folder));
    }
  }
}
