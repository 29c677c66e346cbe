package org.ackmark.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests what the example project's script does with each exit code, using a stand-in for Ackmark.
 * The rig {@code pull_requests.py} executes it with the real one.
 */
class CiScriptTest {
  private static final Path SCRIPT = Path.of("src/main/my-log/ackmark-ci").toAbsolutePath();

  @TempDir private Path folder;
  private final Map<String, String> settings = new HashMap<>();

  @BeforeEach
  void standIn() throws IOException {
    Path ackmark =
        Files.writeString(
            folder.resolve("ackmark"),
            """
            #!/bin/sh
            echo "$*" >>calls
            mkdir -p out/run
            case $1 in
              crash) exit "${CRASH:-0}" ;;
              gate) echo "${SUMMARY-}" >out/summary.md; exit "${GATE:-0}" ;;
              baseline) exit "${PROMOTE:-0}" ;;
            esac
            """);
    Path sudo = Files.writeString(folder.resolve("sudo"), "#!/bin/sh\nexit 1\n");
    assertTrue(ackmark.toFile().setExecutable(true) && sudo.toFile().setExecutable(true));
    settings.putAll(
        Map.of(
            "PATH", folder + ":" + System.getenv("PATH"),
            "ACKMARK_HOME", folder.toString(),
            "BUILD", "true",
            "DATA", "data",
            "BASELINES", "baselines",
            "OUT", "out"));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0, true, 2",
    "0, 3, true, 2",
    "0, 1, false, 0",
    "0, 5, false, 0",
    "0, 6, false, 0",
    "6, 6, false, 2"
  })
  void shouldLetOnlyAPersonStoreAFailedNightAndNobodyOneThatLostData(
      String crash, int gate, boolean promoted, int accept) throws Exception {
    settings.putAll(Map.of("CRASH", crash, "GATE", "" + gate));
    assertEquals(gate, job("nightly"));
    assertEquals(promoted, promoted());
    assertEquals(accept, job("accept"));
  }

  @Test
  void shouldNotStayGreenWithoutTestingTheGuarantee() throws Exception {
    settings.putAll(Map.of("GATE", "3", "SUMMARY", "guarantee not judged: no counts"));
    assertEquals(5, job("nightly"));
    assertFalse(promoted());
  }

  @Test
  void shouldNotStayGreenWithoutStoringRuns() throws Exception {
    settings.put("GATE", "3");
    List<Integer> codes = new ArrayList<>();
    for (String promote : List.of("2", "2", "0", "2", "2", "2")) {
      settings.put("PROMOTE", promote);
      codes.add(job("nightly"));
    }
    assertEquals(List.of(3, 3, 3, 3, 3, 5), codes);
  }

  @Test
  void shouldCrashTheBuildThatWasMeasured() throws Exception {
    settings.put("GATE", "1");
    assertEquals(1, job("pull-request", "main"));
    assertEquals(
        List.of("--java-home", "run", "crash", "gate"),
        calls().stream().map(call -> call.split(" ", -1)[0]).toList());
  }

  private boolean promoted() throws IOException {
    return calls().stream().anyMatch(call -> call.startsWith("baseline promote"));
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(folder.resolve("calls"));
  }

  private int job(String... words) throws IOException, InterruptedException {
    ProcessBuilder job = new ProcessBuilder("sh", SCRIPT.toString());
    job.command().addAll(List.of(words));
    job.environment().putAll(settings);
    job.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    return job.directory(folder.toFile()).start().waitFor();
  }
}
