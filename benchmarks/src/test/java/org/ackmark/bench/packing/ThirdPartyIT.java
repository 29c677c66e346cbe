package org.ackmark.bench.packing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares THIRD-PARTY.md with the jars in {@code target/lib}, from which the archives are built.
 */
@Tag("quick")
class ThirdPartyIT {
  private static final Pattern ARTIFACT = Pattern.compile("`([^`]+)`");

  @Test
  void shouldListExactlyTheJarsThatShip() throws IOException {
    String page = Files.readString(Path.of("../THIRD-PARTY.md"));
    List<String> listed =
        page.lines()
            .takeWhile(line -> !line.equals("## Not distributed"))
            .filter(line -> line.startsWith("| `"))
            .flatMap(row -> ARTIFACT.matcher(row.split("\\|")[1]).results())
            .map(match -> match.group(1))
            .toList();
    // The manifest is exact, whereas the directory may still hold jars of an earlier build.
    try (JarFile program = new JarFile("target/ackmark.jar")) {
      List<String> jars =
          Stream.of(program.getManifest().getMainAttributes().getValue("Class-Path").split(" "))
              .map(path -> path.substring("lib/".length()))
              .filter(jar -> !jar.startsWith("ackmark-"))
              .toList();
      assertEquals(List.of(), differences(listed, jars));
    }
  }

  @Test
  void shouldReportAnUnlistedJarAndAStaleEntry() {
    assertEquals(
        List.of("not listed: jna-platform-5.jar", "not shipped: asm"),
        differences(
            List.of("jna", "asm", "netty-*"),
            List.of("jna-5.jar", "jna-platform-5.jar", "netty-common-4.jar")));
  }

  private static List<String> differences(List<String> listed, List<String> jars) {
    return Stream.concat(
            jars.stream()
                .filter(jar -> listed.stream().noneMatch(name -> matches(name, jar)))
                .map("not listed: "::concat),
            listed.stream()
                .filter(name -> jars.stream().noneMatch(jar -> matches(name, jar)))
                .map("not shipped: "::concat))
        .toList();
  }

  private static boolean matches(String artifact, String jar) {
    return jar.matches(artifact.replace("*", ".+") + "-\\d.*\\.jar");
  }
}
