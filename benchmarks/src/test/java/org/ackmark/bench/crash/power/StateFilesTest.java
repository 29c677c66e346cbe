package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFilesTest {
  /** A file that reports the size of a page, and that not even root may read. */
  private static final Path UNREADABLE = Path.of("/sys/bus/cpu/uevent");

  @TempDir private Path folder;

  @Test
  void shouldDescribeTheOtherFilesIfOneCantBeRead() throws Exception {
    assumeTrue(Files.exists(UNREADABLE), "SKIPPED: there is no " + UNREADABLE);
    Files.createSymbolicLink(folder.resolve("segment-000000000001"), UNREADABLE);
    Files.writeString(folder.resolve("snapshot"), "four");

    String text = StateFiles.describe(folder);
    Files.delete(folder.resolve("segment-000000000001")); // or JUnit warns of the link

    assertTrue(text.startsWith("segment-000000000001 can't be read: "), text);
    assertTrue(text.contains("snapshot: 4 bytes"), text);
  }

  @Test
  void shouldNameFilesWithTheirFoldersAndOnlyTheNewestOfMany() throws Exception {
    Path base = Files.createDirectories(folder.resolve("base/1"));
    for (int i = 0; i < 30; i++) {
      Path file = Files.writeString(base.resolve("f" + i), "x");
      Files.setLastModifiedTime(file, FileTime.fromMillis(i == 7 ? 99_000 : 1000L * i));
    }

    List<String> lines = StateFiles.describe(folder).lines().toList();

    assertTrue(lines.contains("base/1/f7: 1 bytes"), lines::toString);
    assertEquals("base/1/*: 20 older files, 20 bytes, 0 of them empty", lines.get(10));
  }

  @Test
  void shouldReportAMissingDirectory() {
    String text = StateFiles.describe(folder.resolve("log"));

    assertTrue(text.startsWith("log can't be read: "), text);
  }
}
