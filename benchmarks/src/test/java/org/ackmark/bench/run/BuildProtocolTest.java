package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.ackmark.bench.input.UsageException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BuildProtocolTest {
  @TempDir private Path folder;

  @Test
  void shouldNotRefuseABuildWithTheSameNumber() throws IOException {
    Path jar = jar(BuildProtocol.FILE, own());
    assertDoesNotThrow(() -> BuildProtocol.requireSame("base", jar));
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 1})
  void shouldNotMeasureAnOlderOrANewerProtocol(int difference) throws IOException {
    Path jar = jar(BuildProtocol.FILE, own() + difference);
    assertThrows(UsageException.class, () -> BuildProtocol.requireSame("base", jar));
  }

  @Test
  void shouldNotMeasureABuildWithoutANumber() throws IOException {
    Path jar = jar("other.txt", own());
    assertThrows(UsageException.class, () -> BuildProtocol.requireSame("base", jar));
  }

  private static int own() throws IOException {
    return Integer.parseInt(
        Files.readString(Path.of("src/main/resources", BuildProtocol.FILE)).strip());
  }

  private Path jar(String entry, int number) throws IOException {
    Path jar = folder.resolve("ackmark.jar");
    try (var out = new ZipOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new ZipEntry(entry));
      out.write((number + "\n").getBytes(StandardCharsets.UTF_8));
    }
    return jar;
  }
}
