package org.ackmark.bench.machine.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Shared steps of the tests on real file systems. */
final class RealMounts {
  private RealMounts() {}

  /** Skips the test where it can't run, and names the missing requirement. */
  static void need(FileSystemType... types) {
    String missing = LabRequirements.missing(List.of(types)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
  }

  /** Returns an empty file system of {@code type}. */
  static PagedImage empty(FileSystemType type) throws IOException {
    try (MemoryDevice device = MemoryDevice.open("empty", type.smallBytes())) {
      type.make(device.path(), List.of());
      return device.contents();
    }
  }

  /**
   * Runs a script in {@code folder}: only another process may use a device that this one serves.
   */
  static String shell(Path folder, int expectedExit, String script) throws Exception {
    Process shell =
        new ProcessBuilder("sh", "-c", "cd '" + folder + "' && " + script)
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(expectedExit, shell.waitFor(), output);
    return output;
  }

  /** Returns the text of a file after the file system recovered; empty if there is no such file. */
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
