package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildTest {
  @TempDir private Path folder;

  @Test
  void shouldTellBuildsApartByTheirClassesAndNotByTheirPackaging() throws IOException {
    Path jar = folder.resolve("a.jar");
    try (FileSystem files = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
      Files.writeString(files.getPath("A.class"), "code");
      Files.writeString(files.getPath("MANIFEST.MF"), "Ackmark-Commit: abc");
    }
    Path classes = Files.createDirectory(folder.resolve("classes"));
    Files.writeString(classes.resolve("A.class"), "code");
    assertEquals(Build.contentOf(List.of(jar)), Build.contentOf(List.of(classes)));
    Files.writeString(classes.resolve("A.class"), "other code");
    assertNotEquals(Build.contentOf(List.of(jar)), Build.contentOf(List.of(classes)));
  }
}
