package org.ackmark.bench.machine.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** What tests on real file systems share. */
final class Rig {
  private Rig() {}

  /** Skips the test, and says what it takes, where it can't run. */
  static void need(FileSystemType... types) {
    String missing = LabRequirements.missing(List.of(types)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
  }

  /** An empty file system of {@code type}. */
  static PagedImage empty(FileSystemType type) throws IOException {
    try (MemoryDevice device = MemoryDevice.open("empty", type.smallBytes())) {
      type.make(device.path(), List.of());
      return device.contents();
    }
  }

  /** Runs a script in {@code folder}: only another process may use what this one serves. */
  static String shell(Path folder, int expectedExit, String script) throws Exception {
    Process shell =
        new ProcessBuilder("sh", "-c", "cd '" + folder + "' && " + script)
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(expectedExit, shell.waitFor(), output);
    return output;
  }

  /** The text of a file after the file system recovered; empty if there is no such file. */
  static String recovered(PagedImage image, FileSystemType type, Path folder, String file)
      throws IOException {
    try (MemoryDevice device = MemoryDevice.open("recovered", image.sizeBytes())) {
      device.load(image);
      try (MountedFileSystem volume = MountedFileSystem.mount(device.path(), folder, type, "")) {
        Path path = volume.folder().resolve(file);
        return Files.exists(path) ? Files.readString(path).strip() : "";
      }
    }
  }
}
