package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.profile.ProfileReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Tag("quick")
class AckmarkIT {
  @ParameterizedTest
  @ValueSource(strings = {"run", "doctor", "probe", "dump"})
  void helpWithoutAnExample(String command) {
    Invocation invocation = Invocation.of(command, "--help");
    assertEquals(0, invocation.code(), invocation.err());
    assertTrue(invocation.out().contains("Example: ackmark " + command), invocation.out());
  }

  @Test
  void helpOfJmhThatFails() throws Exception {
    Process jmh = Program.start("jmh", "--help");
    String said = Program.rest(jmh);
    assertEquals(0, jmh.waitFor(), said);
    assertTrue(said.contains("-wi <int>"), said);
  }

  /** The flags that every JVM of this program gets must win over what the shell says. */
  @Test
  void numbersInTheWayOfTheShell() throws Exception {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    String[] german = {"-Duser.language=de", "-Duser.country=DE"};
    Process process =
        new ProcessBuilder(
                java, german[0], german[1], "@../jvm.options", "-XshowSettings:locale", "-version")
            .redirectErrorStream(true)
            .start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(said.contains("default format locale = English (United States)"), said);
  }

  @Test
  void commandThatNeedsAnother() {
    for (String command : new String[] {"quorum", "baseline"}) {
      Invocation invocation = Invocation.of(command);
      assertEquals(ExitCode.USAGE.code(), invocation.code());
      assertTrue(invocation.out().contains("Example: ackmark " + command), invocation.out());
    }
  }

  @Test
  void versionOfNothing() {
    Invocation invocation = Invocation.of("--version");
    assertEquals(0, invocation.code());
    assertTrue(invocation.out().startsWith("ackmark "), invocation.out());
  }

  @Test
  void dryRunThatWritesOrForgetsAVariant() throws IOException {
    Path data = Path.of("ackmark-data");
    boolean there = Files.exists(data);
    Invocation invocation = Invocation.of("run", "smoke", "--dry-run", "--json");
    assertEquals(0, invocation.code(), invocation.err());
    JsonNode tree = new JsonMapper().readTree(invocation.out());
    assertEquals(ProfileReader.read("smoke").points().size(), tree.get("observations").size());
    assertTrue(tree.get("maxBytes").longValue() > 0);
    assertEquals(there, Files.exists(data));
  }

  @Test
  void dryRunThatHidesItsSumBehindItsList() {
    Invocation invocation = Invocation.of("run", "standard", "--dry-run");
    assertTrue(invocation.out().lines().findFirst().orElse("").contains(" observations of "));
    assertTrue(invocation.out().lines().count() < 10, invocation.out());
    Invocation listed = Invocation.of("run", "standard", "--dry-run", "--list");
    assertTrue(listed.out().lines().count() > 100, listed.out());
  }

  @Test
  void dryRunThatApprovesWhatTheRunRefuses(@TempDir Path folder) throws IOException {
    Files.createFile(folder.resolve("mine"));
    Invocation run = Invocation.of("run", "smoke", "--dir", folder.toString());
    Invocation dry = Invocation.of("run", "smoke", "--dry-run", "--dir", folder.toString());
    assertEquals(2, dry.code());
    assertEquals(run.err(), dry.err());
    assertEquals(2, Invocation.of("load", "--dry-run", "--dir", folder.toString()).code());
    Invocation doctor = Invocation.of("doctor", "--allow-busy", "--dir", folder.toString());
    assertEquals(ExitCode.REFUSED.code(), doctor.code(), doctor.out());
  }

  @Test
  void dryRunThatNobodyCanRead() {
    Invocation invocation = Invocation.of("run", "quick", "--dry-run", "--variant", "sync");
    assertTrue(invocation.out().contains("sync_commit_callbacks-64_1KiB"), invocation.out());
    assertTrue(invocation.out().contains("4 observations"), invocation.out());
  }
}
