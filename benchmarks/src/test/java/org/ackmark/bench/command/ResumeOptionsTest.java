package org.ackmark.bench.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.cli.RecordedRun;
import org.ackmark.results.model.Run;
import org.ackmark.results.store.RunDirectory;
import org.ackmark.results.store.json.Redactor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;

class ResumeOptionsTest {
  private static final long SEED = 7;

  @TempDir private Path folder;

  private Path stopped(String command) {
    Path path = folder.resolve("stopped");
    RunDirectory.createAt(path, Redactor.none())
        .write(
            Run.started(
                "stopped",
                1,
                "0.1.0",
                "quick",
                JsonNodeFactory.instance.objectNode(),
                SEED,
                List.of(command.split(" ")),
                null,
                RecordedRun.START));
    return path;
  }

  /** Goes on with a run of the first words, with the others. */
  private Invocation resumed(String command, String more) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")[0]));
    words.addAll(List.of("--resume", stopped(command).toString()));
    words.addAll(List.of(more.split(" ")));
    return Invocation.of(words.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "load --rate 20k/s         | --rate 30k/s    | with --rate 20k/s, not with 30k/s; omit that"
            + " argument to resume",
        "load --rate 20k/s         | --slo p99<2ms   | without --slo, not with p99<2ms",
        "load --rate 1/s --rate 2/s| --rate 1/s      | with --rate 1/s, 2/s, not with 1/s",
        "load --rate 20k/s         | --time 9s       | with --time 5s, not with 9s",
        "run quick --variant sync  | --variant group | with --variant sync, not with group",
        "run quick                 | smoke           | with the profile quick, not with smoke",
        "crash quick --states 9    | --states 8      | with --states 9, not with 8",
        "crash quick               | night           | with the extent quick, not with night",
        "tune --rate 1k/s          | --time 9m       | with --time 5m, not with 9m",
        "tune --rate 1/s --time 4m   | --time 9m     | with --time 4m, not with 9m",
        "tune --rate 1k/s          | --seed 8        | with --seed 7, not with 8",
        "tune --rate 1k/s          | --out elsewhere | not in elsewhere; omit --out",
        "load --tuned <home>/t.yaml| --json          | with --tuned <home>/t.yaml, but private"
            + " parts of that value were not saved; specify the option again",
        "load --tuned <home>/t.yaml| --tuned /a/b.yaml | with --tuned <home>/t.yaml, not with",
      })
  void shouldNotIgnoreWhatDiffersFromTheStoppedRun(String command, String more, String sentence) {
    Invocation invocation = resumed(command.strip(), more.strip());
    assertEquals(ExitCode.USAGE.code(), invocation.code(), invocation.err());
    assertTrue(invocation.err().contains(sentence), invocation.err());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "load --rate 20k/s --rate 4k/s   | --rate 20000/s --rate 4k/s --time 5s",
        "load --time=9s --writers 8      | --time 9s --writers 8",
        "load --variant sync --variant group | --variant sync,group",
        "load --rate=20k/s --seed 7      | --rate 20k/s --seed 7 --allow-busy",
        "load --rate 9/s --record-bytes 8B --workload <home>/gone.yaml | --allow-busy",
        "tune --rate 1k/s --time 5m      | --time 300s --rate 1k/s --lose nothing",
      })
  void shouldNotRefuseWhatIsSaidAgain(String command, String again) {
    Invocation invocation = resumed(command.strip(), again.strip() + " --dry-run --json");
    assertFalse(invocation.err().contains("was started"), invocation.err());
    assertTrue(invocation.out().startsWith("{"), invocation.err());
  }

  @Test
  void shouldTakeAPathThatIsStoredWithoutItsHomeFromWhoeverNamesItAgain() throws IOException {
    Path file = Files.writeString(folder.resolve("t.yaml"), "variant: async\n");
    Invocation invocation =
        resumed("load --rate 1k/s --tuned <home>/t.yaml", "--dry-run --json --tuned " + file);
    assertTrue(invocation.out().contains("async"), invocation.err());
  }

  @Test
  void shouldNameTheCommandThatCanGoOn() {
    Invocation invocation = Invocation.of("run", "--resume", stopped("load --rate 1/s").toString());
    assertEquals(ExitCode.USAGE.code(), invocation.code(), invocation.err());
    String sentence = "was started by ackmark load; resume it with that command";
    assertTrue(invocation.err().contains(sentence), invocation.err());
  }

  @Test
  void shouldNotTakeAQuorumRunForAPlainOne() {
    Path run = stopped("quorum run --quorum 7/4/4");
    Invocation invocation = Invocation.of("run", "--dry-run", "--resume", run.toString());
    assertTrue(invocation.out().contains("log-7-4-4-synced"), invocation.err());
  }

  @ParameterizedTest
  @CsvSource({"run", "load", "crash", "tune"})
  void shouldSayWhatToNameWhereNoRunIs(String command) {
    Invocation invocation = Invocation.of(command, "--resume", folder.toString());
    assertEquals(ExitCode.USAGE.code(), invocation.code(), invocation.err());
    String sentence = "no run: run.json is missing; specify the results directory of a run";
    assertTrue(invocation.err().contains(sentence), invocation.err());
  }
}
