package org.ackmark.wal.io;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EvictionTest {
  @Test
  void shouldNotLeaveASyncedFileInThePageCache(@TempDir Path folder) throws IOException {
    assumeTrue(
        Set.of("ext4", "xfs", "btrfs").contains(Files.getFileStore(folder).type()),
        "SKIPPED: this file system may not evict pages");
    Path path = Files.write(folder.resolve("snapshot"), new byte[1 << 20]);
    try (LogFile file = new PosixDisk(folder).open("snapshot", FileMethod.FDATASYNC);
        FileChannel channel = FileChannel.open(path);
        Arena arena = Arena.ofConfined()) {
      MemorySegment pages = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
      file.sync();
      assumeTrue(pages.isLoaded(), "SKIPPED: the kernel has evicted the pages by itself");

      file.evict();

      assertFalse(pages.isLoaded());
    }
  }
}
