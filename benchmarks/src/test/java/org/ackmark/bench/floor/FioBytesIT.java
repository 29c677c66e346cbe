package org.ackmark.bench.floor;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.machine.Compression;
import org.ackmark.bench.process.Tool;
import org.ackmark.bench.process.ToolException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FioBytesIT {
  @TempDir Path folder;

  @Test
  void shouldNotLetFioWriteWhatCompresses() throws IOException, ToolException {
    assumeTrue(Files.isExecutable(Path.of("/usr/bin/fio")), "fio is not installed");
    Path file = folder.resolve("written");
    List<String> command = new ArrayList<>(FioCheck.command(file, 10_000));
    command.removeIf(word -> word.startsWith("--time_based"));
    command.add("--size=1m");
    Tool.of(command, Duration.ofMinutes(1)).runAsIo();
    assertFalse(Compression.shrinks(Files.readAllBytes(file)));
    assertFalse(Compression.hasEqualBlocks(Files.readAllBytes(file)));

    command.remove("--refill_buffers=1");
    Tool.of(command, Duration.ofMinutes(1)).runAsIo();
    assertTrue(Compression.shrinks(Files.readAllBytes(file)), "the control");
  }
}
