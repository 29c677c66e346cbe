package org.ackmark.bench.crash.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.PluginLoader;
import org.ackmark.results.crash.CrashResult;
import org.ackmark.results.crash.CrashRow;
import org.ackmark.results.files.RunDirectory;
import org.ackmark.results.verdict.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the crash test: one {@code ackmark crash} with the default budget must catch each wrong
 * log, and pass each sound one. {@code -Dcrash.catalogue=REGEX} selects logs by name.
 */
@Timeout(1800)
class CatalogueIT {
  private static final String NAMES =
      System.getProperty("crash.catalogue", ".*-small|unsynced-roll");

  @TempDir private Path folder;

  @AfterEach
  void forget() {
    ClassPath.add(List.of());
  }

  @TestFactory
  Stream<DynamicTest> shouldCatchEachWrongLogAndNoSoundOne() throws IOException {
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
    List<CatalogueProvider> logs =
        CatalogueProvider.all().filter(log -> log.name().matches(NAMES)).toList();
    assertFalse(logs.isEmpty(), "no log matches " + NAMES);
    CrashResult result = crash(logs);
    return logs.stream().map(log -> DynamicTest.dynamicTest(log.name(), () -> check(log, result)));
  }

  private CrashResult crash(List<CatalogueProvider> logs) throws IOException {
    Path out = folder.resolve("out");
    List<String> words = new ArrayList<>(List.of("crash", "--class", "kill,power", "--fs", "ext4"));
    words.addAll(List.of("--dir", folder.resolve("data").toString(), "--out", out.toString()));
    words.addAll(List.of("--seed", System.getProperty("seed", "20261230")));
    words.addAll(List.of("--log-path", plugin().toString()));
    logs.forEach(log -> words.addAll(List.of("--log", log.name())));
    Invocation call = Invocation.of(words.toArray(String[]::new));
    assertTrue(Files.exists(out.resolve(CrashResult.FILE)), call::toString);
    return CrashResult.read(RunDirectory.open(out)).getFirst();
  }

  private static void check(CatalogueProvider log, CrashResult result) {
    List<CrashRow> rows =
        result.rows().stream().filter(row -> row.log().variant().equals(log.name())).toList();
    String seen =
        "%s, seed=%s: %s"
            .formatted(
                log,
                result.seed(),
                rows.stream().map(row -> row.crashClass() + " " + row.judged()).toList());
    assertFalse(rows.isEmpty(), seen);
    if (log.isSound()) {
      assertTrue(rows.stream().allMatch(row -> row.judged() instanceof Verdict.Passed), seen);
    } else {
      assertTrue(rows.stream().anyMatch(CrashRow::broken), seen + "; see " + log.flaw().source());
    }
  }

  /** A plugin's provider must not be on the class path, so this one is a subclass. */
  private Path plugin() throws IOException {
    Path plugin = folder.resolve("plugin");
    Path service = plugin.resolve(PluginLoader.SERVICE);
    Files.createDirectories(service.getParent());
    Files.writeString(service, "Catalogue");
    Path source = plugin.resolve("Catalogue.java");
    Files.writeString(
        source, "public class Catalogue extends " + CatalogueProvider.class.getName() + " {}");
    String[] words = {
      "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString()
    };
    assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, words));
    return plugin;
  }
}
