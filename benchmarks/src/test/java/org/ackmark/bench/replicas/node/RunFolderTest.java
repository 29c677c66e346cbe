package org.ackmark.bench.replicas.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunFolderTest {
  @TempDir private Path folder;

  @Test
  void shouldLeaveNothingThatItCreated() throws IOException {
    try (RunFolder _ = new RunFolder(folder.resolve("a/b/run"))) {
      Files.writeString(folder.resolve("a/b/run/log"), "records");
    }
    assertEquals(0, folder.toFile().list().length);
  }

  @Test
  void shouldNotDeleteWhatOthersCreated() throws IOException {
    try (RunFolder _ = new RunFolder(folder.resolve("a/run"))) {
      Files.writeString(folder.resolve("a/theirs"), "records");
    }
    assertThrows(FileAlreadyExistsException.class, () -> new RunFolder(folder.resolve("a")));
    assertTrue(Files.exists(folder.resolve("a/theirs")));
  }
}
