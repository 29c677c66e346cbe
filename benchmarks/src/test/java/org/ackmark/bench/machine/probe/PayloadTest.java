package org.ackmark.bench.machine.probe;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ackmark.bench.machine.Compression;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.PosixDisk;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadTest {
  private static final int FILE_BYTES = 2 << 20;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "64, 64, 1",
    "2300, 2300, 1",
    "4096, 4096, 16",
    "512, 65536, 1",
    "1048576, 1048576, 1"
  })
  void shouldNotWriteWhatCompressesOrDeduplicates(int sizeBytes, int maxBytes, int writers)
      throws IOException {
    List<Payload> all = Stream.generate(() -> new Payload(maxBytes)).limit(writers).toList();
    Path path = Files.createFile(folder.resolve("written"));
    try (LogFile file = new PosixDisk(folder).open("written", FileMethod.FDATASYNC)) {
      for (int i = 0; i < FILE_BYTES / sizeBytes; i++) {
        all.get(i % writers).write(file, sizeBytes, (long) i * sizeBytes);
      }
    }
    byte[] written = Files.readAllBytes(path);
    assertFalse(Compression.shrinks(written));
    assertFalse(Compression.hasEqualBlocks(written));
  }
}
