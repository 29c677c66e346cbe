package org.ackmark.wal.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileCallsTest {
  /** A wrong offset in the kernel's answer would give another number. */
  @Test
  void shouldReadTheAlignmentThatDirectWritesNeed(@TempDir Path folder) throws IOException {
    Path file = Files.write(folder.resolve("file"), new byte[1]);
    OptionalInt bytes = FileCalls.directAlignmentBytes(file.toString());
    assumeTrue(bytes.isPresent(), "SKIPPED: this kernel or file system does not say it");
    assertEquals(1, Integer.bitCount(bytes.getAsInt()), () -> "bytes=" + bytes);
    assertTrue(bytes.getAsInt() >= 4 && bytes.getAsInt() <= 1 << 20, () -> "bytes=" + bytes);
    try (LogFile direct = new PosixDisk(folder).create("direct", FileMethod.DIRECT);
        Arena arena = Arena.ofConfined()) {
      MemorySegment block = arena.allocate(bytes.getAsInt(), bytes.getAsInt());
      direct.write(block, 0, block.byteSize(), 0);
    }
  }

  /** As arch/*&#47;include/uapi/asm/fcntl.h of Linux has it, in octal there. */
  @ParameterizedTest
  @CsvSource({
    "amd64, 00040000",
    "aarch64, 00200000",
    "ppc64le, 00400000",
    "s390x, 00040000",
    "riscv64, 00040000"
  })
  void shouldAskForDirectWritesAsTheArchitectureDoes(String architecture, String flag) {
    assertEquals(Integer.parseInt(flag, 8), FileCalls.directFlag(architecture));
  }
}
