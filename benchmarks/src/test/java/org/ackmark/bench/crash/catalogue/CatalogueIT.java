package org.ackmark.bench.crash.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.machine.device.FileSystemType;
import org.ackmark.bench.machine.device.LabRequirements;
import org.ackmark.bench.process.ClassPath;
import org.ackmark.bench.process.PluginLoader;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.judge.crash.CrashRow;
import org.ackmark.results.judge.verdict.Verdict;
import org.ackmark.results.store.RunDirectory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the crash test: {@code ackmark crash} with the default budget must catch each wrong log,
 * and pass each sound one. {@code -Dcrash.catalogue=REGEX} selects logs by name.
 */
@Timeout(1800)
class CatalogueIT {
  private static final String NAMES =
      System.getProperty("crash.catalogue", ".*-small|unsynced-roll");

  /**
   * A default test has three file systems to catch a race on, and this one has only ext4. A sound
   * log gets one attempt.
   */
  private static final int ATTEMPTS = 3;

  @TempDir private Path folder;

  @BeforeEach
  void needsTheLab() {
    String missing = LabRequirements.missing(List.of(FileSystemType.EXT4)).orElse("");
    assumeTrue(missing.isEmpty(), "SKIPPED: " + missing);
  }

  @AfterEach
  void forget() {
    ClassPath.add(List.of());
  }

  @TestFactory
  Stream<DynamicTest> shouldCatchEachWrongLogAndNoSoundOne() throws IOException {

    List<CatalogueProvider> logs =
        CatalogueProvider.all().filter(log -> log.name().matches(NAMES)).toList();
    assertFalse(logs.isEmpty(), "no log matches " + NAMES);
    Path plugin = plugin();
    Map<String, CrashResult> results = new HashMap<>();
    List<CatalogueProvider> left = logs;
    for (int attempt = 0; attempt < ATTEMPTS && !left.isEmpty(); attempt++) {
      CrashResult result =
          crash(left.stream().map(CatalogueProvider::name).toList(), plugin, attempt);
      left.forEach(log -> results.put(log.name(), result));
      left =
          left.stream()
              .filter(
                  log -> !log.isSound() && rows(log, result).stream().noneMatch(CrashRow::broken))
              .toList();
      left.forEach(log ->
          System.out.println("CatalogueIT missed " + log.name() + ", seed=" + result.seed()));
    }
    return logs.stream()
        .map(log -> DynamicTest.dynamicTest(log.name(), () -> check(log, results.get(log.name()))));
  }

  /** Users commit these names. {@code -Dcrash.known=REGEX} selects by the old flaw. */
  @ParameterizedTest
  @CsvSource({
    "early-callback, power:lost-commits/callback, short-batch",
    "refused-tear, power:error/has-a-wrong-checksum, early-callback",
    "kept-tear, power:next-commit/missing-records, unsynced-roll",
    "large-unsynced, power:lost-commits/large-record, dirty-flag",
    "plain-reopen, power:lost-commits/reopened, stale-manifest"
  })
  void shouldPassAKnownFlawButNotASecondOne(String old, String group, String second)
      throws IOException {
    assumeTrue(old.matches(System.getProperty("crash.known", ".*")), "SKIPPED: by crash.known");
    // A kill between two writes tears a record too, which then hides what is appended after it.
    String rare = old.equals("kept-tear") ? "power:lost-commits/reopened" : "";
    Path known = Files.write(folder.resolve("known-flaws.txt"), List.of(group, rare));
    String unchanged = old + "-small";
    CrashResult result =
        crash(
            List.of(unchanged, old + "-and-" + second + "-small"),
            plugin(),
            0,
            "--known-flaws=" + known);

    List<CrashRow> rows = result.rows().stream().filter(CrashRow::cutsPower).toList();
    assertTrue(rows.getFirst().judged().passed(), result.failures()::toString);
    assertEquals(
        List.of(group),
        rows.getFirst().knownFlaws().stream().filter(it -> !it.equals(rare)).toList());
    assertTrue(rows.getLast().fails(), rows::toString);
  }

  private CrashResult crash(List<String> logs, Path plugin, int attempt, String... more)
      throws IOException {
    Path out = folder.resolve("out-" + attempt);
    List<String> words =
        new ArrayList<>(List.of("crash", "--class", "power", "--fs", "ext4", "--fail-fast"));
    words.addAll(List.of("--dir", folder.resolve("data").toString(), "--out", out.toString()));
    words.addAll(List.of("--seed", Long.toString(Long.getLong("seed", 20_261_230) + attempt)));
    words.addAll(List.of("--log-path", plugin.toString()));
    logs.forEach(log -> words.addAll(List.of("--log", log)));
    words.addAll(List.of(more));
    Invocation call = Invocation.of(words.toArray(String[]::new));
    assertTrue(Files.exists(out.resolve(CrashResult.FILE)), call::toString);
    return CrashResult.read(RunDirectory.open(out)).getFirst();
  }

  private static List<CrashRow> rows(CatalogueProvider log, CrashResult result) {
    return result.rows().stream().filter(row -> row.log().variant().equals(log.name())).toList();
  }

  private static void check(CatalogueProvider log, CrashResult result) {
    List<CrashRow> rows = rows(log, result);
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
