package org.ackmark.bench.process;

import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTreesTest {
  private static final int ROUNDS = 2_000;

  @TempDir private Path folder;

  @Test
  void shouldNotMissFilesThatAReplicaDeletesMeanwhile() throws Exception {
    Thread replica =
        Thread.ofVirtual()
            .start(() -> {
              try {
                while (!Thread.currentThread().isInterrupted()) {
                  Files.delete(Files.createFile(folder.resolve("floor")));
                }
              } catch (java.io.IOException e) {
                throw new AssertionError(e);
              }
            });
    try {
      for (int i = 0; i < ROUNDS; i++) {
        DirectoryTrees.sync(folder, true);
      }
    } finally {
      replica.interrupt();
      replica.join();
    }
  }

  @Test
  void shouldNoticeThatTheFolderItselfIsMissing() {
    assertThrows(
        NoSuchFileException.class, () -> DirectoryTrees.sync(folder.resolve("elsewhere"), true));
  }
}
