package org.example;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Set;
import org.ackmark.powerloss.PowerLossFileSystem;
import org.junit.jupiter.api.Test;

/** Simulates power loss at each step of a file replacement. Fails if any sync is removed. */
class ReplaceFileTest {

  @Test
  void keepsTheOldOrTheNewText() throws Exception {
    PowerLossFileSystem disk = new PowerLossFileSystem();
    Path price = disk.getPath("/price");
    replace(price, "120");
    disk.cutPowerDuring(
        () -> replace(price, "90"),
        found ->
            assertTrue(Set.of("120", "90").contains(Files.readString(found.getPath("/price")))));
  }

  private static void replace(Path file, String text) throws IOException {
    Path next = file.resolveSibling(file.getFileName() + ".next");
    Files.writeString(next, text);
    sync(next);
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    sync(file.getParent()); // from here on the new text is durable
  }

  private static void sync(Path fileOrDirectory) throws IOException {
    try (FileChannel channel = FileChannel.open(fileOrDirectory)) {
      channel.force(true);
    }
  }
}
