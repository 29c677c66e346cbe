package org.ackmark.bench.packing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher of an archive whose java only prints its arguments. */
class LauncherTest {
  private static final String FLAG = "-Djava.io.tmpdir=";
  private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

  @TempDir private Path folder;

  @BeforeEach
  void unpack() throws IOException {
    Files.copy(Path.of("..", "ackmark"), folder.resolve("ackmark"));
    Files.createFile(Files.createDirectory(folder.resolve("app")).resolve("ackmark.jar"));
    Path java = Files.createDirectories(folder.resolve("runtime/bin")).resolve("java");
    Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n");
    assertTrue(java.toFile().setExecutable(true));
  }

  private List<String> launched(Map<String, String> variables, String... words) throws Exception {
    ProcessBuilder launch = new ProcessBuilder("sh", "ackmark").directory(folder.toFile());
    launch.command().addAll(List.of(words));
    launch.environment().keySet().retainAll(List.of("PATH"));
    launch.environment().putAll(variables);
    Process process = launch.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output.lines().toList();
  }

  /** Turns the archive into a checkout whose Maven has that version, and builds nothing. */
  private Process buildWithMaven(String version) throws IOException {
    Files.deleteIfExists(folder.resolve("app/ackmark.jar"));
    Files.createDirectories(folder.resolve("benchmarks"));
    Files.writeString(folder.resolve("pom.xml"), "");
    Files.writeString(folder.resolve("runtime/release"), "JAVA_VERSION=\"25\"\n");
    Path bin = folder.resolve("runtime/bin");
    for (String name : List.of("mvn", "javac")) {
      Files.writeString(bin.resolve(name), "#!/bin/sh\necho 'Apache Maven " + version + "'\n");
      assertTrue(bin.resolve(name).toFile().setExecutable(true));
    }
    ProcessBuilder launch = new ProcessBuilder("sh", "ackmark").directory(folder.toFile());
    launch.environment().put("PATH", bin + ":" + System.getenv("PATH"));
    launch.environment().put("ACKMARK_JAVA_HOME", bin.getParent().toString());
    return launch.redirectErrorStream(true).start();
  }

  @Test
  void shouldRefuseAnOldMavenButNotMistake310For31() throws Exception {
    assertEquals(2, buildWithMaven("3.9.16").waitFor());
    assertEquals(0, buildWithMaven("3.10.3").waitFor());
  }

  @Test
  void shouldNotKeepTheLibrariesOfAnEarlierBuild() throws Exception {
    Path lib = Files.createDirectories(folder.resolve("benchmarks/target/launcher/lib"));
    Path stale = Files.createFile(lib.resolve("h2-1.0.jar"));
    assertEquals(0, buildWithMaven("3.10.3").waitFor());
    assertFalse(Files.exists(stale));
  }

  @Test
  void shouldNotKeepTheOptimisingCompilerFromJvmsThatMeasure() throws Exception {
    for (String words :
        List.of(
            "run", "load --dry-run", "systems redis --cost", "run --out report", "jmh -- --help")) {
      assertFalse(launched(Map.of(), words.split(" ")).contains(QUICK_COMPILER), words);
    }
    assertFalse(launched(Map.of(), "crash", "--exec", "db --help").contains(QUICK_COMPILER));
    for (String words : List.of("report", "systems redis", "run --help")) {
      assertTrue(launched(Map.of(), words.split(" ")).contains(QUICK_COMPILER), words);
    }
  }

  @Test
  void shouldHeedTmpdirEvenIfItIsRelativeAndHasASpace() throws Exception {
    Path mine = Files.createDirectory(folder.resolve("my tmp")).toRealPath();
    assertTrue(launched(Map.of("TMPDIR", mine.toString())).contains(FLAG + mine));
    assertTrue(launched(Map.of("TMPDIR", "my tmp")).contains(FLAG + mine));
  }

  @Test
  void shouldSayThatTmpdirIsUnusableAndTakeAnotherFolder() throws Exception {
    List<String> lines = launched(Map.of("TMPDIR", "missing"));
    assertTrue(lines.getFirst().startsWith("Note: TMPDIR is missing, "), lines::toString);
    assertFalse(lines.stream().anyMatch(line -> line.endsWith("/missing")), lines::toString);
  }

  @Test
  void shouldNotOverrideTheFolderThatTheUserGaveToJava() throws Exception {
    List<String> lines =
        launched(Map.of("TMPDIR", folder.toString(), "JAVA_TOOL_OPTIONS", FLAG + "/mine"));
    assertFalse(lines.stream().anyMatch(line -> line.startsWith(FLAG)), lines::toString);
  }

  @Test
  void shouldNotLimitTheCompilerOfAJvmThatMeasuresOrOverrideTheUsersChoice() throws Exception {
    List<String> planning = List.of("-Dackmark.notInherited", "-XX:CompilationMode=quick-only");
    assertTrue(Collections.indexOfSubList(launched(Map.of(), "run"), planning) >= 0);
    assertTrue(Collections.disjoint(launched(Map.of(), "probe"), planning));
    Map<String, String> chosen = Map.of("JDK_JAVA_OPTIONS", "-XX:TieredStopAtLevel=3");
    assertTrue(Collections.disjoint(launched(chosen, "run"), planning));
  }
}
