package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.results.judge.crash.CrashResult;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.JsonText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Rewords every message of a stored run, and checks that no verdict, count or exit code follows.
 */
class RewordedRunTest {
  private static final String GATE = "src/test/resources/released/runs/builds";
  private static final String RELEASED = "src/test/resources/released/";
  private static final String TEXT = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
  private static final Pattern MESSAGE =
      Pattern.compile(
          "(\"(?:reason|remedy|skipped|percentilesSkipped|title|evidence|fix|advice|sentence|problem|seen|intended)\""
              + " ?: ?)("
              + TEXT
              + ")");

  @TempDir private Path folder;

  @Test
  @Tag("deep")
  void shouldNotLoseTheBlocksOfAGate() throws IOException {
    Path run = storedAgain(copy(GATE, "new"));
    Invocation before = Invocation.of("gate", run.toString(), "--json");
    Invocation after = Invocation.of("gate", reworded(run).toString(), "--json");
    assertEquals(ExitCode.NOT_MET.code(), after.code(), after::err);
    assertEquals(decisions(before.out()), decisions(after.out()));
    Invocation control = Invocation.of("gate", reworded(copy(GATE, "old")).toString());
    assertEquals(ExitCode.INCONCLUSIVE.code(), control.code(), "an old file has only its words");
  }

  @ParameterizedTest
  @CsvSource({
    "runs/local, run quick",
    "runs/replicated, run quorum",
    "runs/load, load --rate 1000/s --rate 2000/s --time 2s",
    "runs/tune, tune",
    "losses/driver, crash"
  })
  @Tag("deep")
  void shouldNotChangeAResult(String stored, String command) throws Exception {
    Path run = storedAgain(copy(RELEASED + stored, "run"));
    String[] words = (command + " --json").split(" ");
    String before = CommandEnding.of(run, words);
    assertEquals(decisions(before), decisions(CommandEnding.of(reworded(run), words)));
  }

  /** Blanks every text of several words. */
  private static String decisions(String json) {
    return Pattern.compile(TEXT)
        .matcher(json)
        .replaceAll(it -> it.group().contains(" ") ? "" : "$0");
  }

  /** Writes the files as this build does. */
  private static Path storedAgain(Path run) throws IOException {
    RunDirectory old = RunDirectory.open(run);
    if (old.exists(RunDirectory.OBSERVATIONS)) {
      Files.write(
          old.file(RunDirectory.OBSERVATIONS),
          old.completeObservations().stream()
              .map(it -> JsonText.pretty(it).replace("\n", ""))
              .toList());
    }
    if (old.exists(RunDirectory.DOCTOR)) {
      Files.writeString(old.file(RunDirectory.DOCTOR), JsonText.pretty(old.findings()));
    }
    if (old.exists(CrashResult.FILE)) {
      Files.writeString(old.file(CrashResult.FILE), JsonText.pretty(CrashResult.read(old)));
    }
    return run;
  }

  private static Path reworded(Path run) throws IOException {
    for (File file : run.toFile().listFiles((_, name) -> name.matches(".*\\.jsonl?"))) {
      Files.writeString(
          file.toPath(),
          MESSAGE
              .matcher(Files.readString(file.toPath()))
              .replaceAll(it -> "$1\"Meldung " + it.group(2).hashCode() + "\""));
    }
    return run;
  }

  private Path copy(String directory, String name) throws IOException {
    Path run = Files.createDirectory(folder.resolve(name));
    for (File file : Path.of(directory).toFile().listFiles()) {
      Files.copy(file.toPath(), run.resolve(file.getName()));
    }
    return run;
  }
}
