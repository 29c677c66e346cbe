package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildProtocolTest {
  @TempDir private Path folder;

  private Set<BuildProtocol> of(String header, String entry) throws IOException {
    Path jar = folder.resolve("ackmark.jar");
    byte[] manifest = ("Manifest-Version: 1.0\n" + header + "\n").getBytes(StandardCharsets.UTF_8);
    try (var out =
        new JarOutputStream(
            Files.newOutputStream(jar), new Manifest(new ByteArrayInputStream(manifest)))) {
      out.putNextEntry(new ZipEntry(entry));
    }
    return BuildProtocol.of(jar);
  }

  @Test
  void shouldNeedNoClassNamesForThisBuild() throws IOException {
    String number =
        Files.readString(Path.of("pom.xml")).replaceAll("(?s).*<Ackmark-Protocol>(\\d+).*", "$1");
    assertEquals(EnumSet.allOf(BuildProtocol.class), of("Ackmark-Protocol: " + number, "other"));
    assertEquals(Set.of(BuildProtocol.PLUGINS), of("Ackmark-Protocol: 1", "other"));
  }

  @Test
  void shouldKnowAnOlderBuildByItsClasses() throws IOException {
    assertEquals(Set.of(BuildProtocol.RULES), of("", "org/ackmark/bench/measure/TrialRules.class"));
  }
}
