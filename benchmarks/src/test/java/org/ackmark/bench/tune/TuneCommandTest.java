package org.ackmark.bench.tune;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class TuneCommandTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--slo p99<2                   | did you mean 'p99<2ms'?",
        "--slo p97<2ms                 | --slo has unsupported statistic 'p97'; only p50, p90, p95,"
            + " p99, p99.9, max are supported",
        "--rate -5k/s                  | --rate must not be negative, but is -5k/s; did you mean"
            + " '5k/s'?",
        "--lose nothing                | no objective given; specify a latency limit such as --slo"
            + " 'p99<2ms'",
        "--rate 1k/s --lose 5          | --lose must be 'nothing', a time such as 10ms or a size",
        "--rate 1k/s --survive flood   | --survive can't be 'flood'; valid values: process, kernel,"
            + " power",
        "--rate 1k/s --time 5s       | --time 5s is too short: tuning must search and then retest"
            + " the two best settings 5 times",
        "--rate 1k/s --threads many    | --threads can't be 'many'; valid values: platform,"
            + " virtual",
        "--rate 1k/s --writers 0       | --writers must be from 1 to 1048576, but is 0",
        "--rate 1k/s --current group   | --current has 'group', which is not a name=value pair such"
            + " as variant=async",
        "--rate 1k/s --current lagNs=1 | --current is invalid: variant is missing",
        "--rate 1k/s --failures one    | --failures requires a replicated log; add --quorum 3",
        "--rate 1k/s --quorum 3/2/4  | did you mean 3/1/3?",
        "--rate 1k/s --quorum 99     | --quorum must be from 1 to 7, but is 99; did you mean 7?",
        "--rate 1k/s --quorum 3/3/1 --failures one --dry-run | can take the only copy",
        "--rate 1k/s --known-flaws any | applies only to a third-party log",
        "--rate 1k/s --quorum some   | --quorum must be a number such as 3, or N/R/W",
        "--rate 1k/s --recover-within 5 | --recover-within needs a unit",
        "--rate 1k/s --log mine        | there is no log 'mine'",
        "--rate 1k/s --log-path a.jar  | --log-path a.jar: there is no such jar or directory",
        "--rate 1k/s --log plain-file --quorum 3 | --log does not support replication",
      })
  void shouldNameTheErrorAndItsFix(String words, String sentence) {
    Invocation invocation = Invocation.of(("tune " + words.strip()).split("\\s+"));
    assertEquals(ExitCode.USAGE.code(), invocation.code(), invocation.err());
    assertTrue(invocation.err().contains(sentence), invocation.err());
  }

  @Test
  void shouldTryALogOfTheUsersOwnOnlyIfItPromisesEnough() throws IOException {
    JsonNode tree = dryRun("tune", "--rate", "1k/s", "--log", "plain-file", "--log", "hasty");
    assertTrue(tree.get("settings").toString().contains("plain-file"), tree::toString);
    assertFalse(tree.get("settings").toString().contains("hasty"), tree::toString);
  }

  @Test
  void shouldShowWhatItWouldTryAndTouchNothing() throws IOException {
    Path data = folder.resolve("data");
    Invocation invocation =
        Invocation.of(
            "tune", "--rate", "2k/s", "--lose", "10ms", "--dry-run", "--json", "--dir", "" + data);
    JsonNode tree = new JsonMapper().readTree(invocation.out());
    List<String> settings =
        StreamSupport.stream(tree.get("settings").spliterator(), false)
            .map(JsonNode::stringValue)
            .toList();
    assertTrue(settings.contains("async (interval 5ms, maxLag 10ms)"), settings::toString);
    assertTrue(tree.get("timeNs").longValue() <= 300_000_000_000L, tree::toString);
    assertTrue(Files.notExists(data));
  }

  @Test
  void shouldTakeASettingFromAFile() throws IOException {
    Path file =
        Files.writeString(folder.resolve("tuned.yaml"), "variant: async\nlagNs: 30000000\n");
    JsonNode load = dryRun("load", "--rate", "1k/s", "--tuned", file.toString());
    assertEquals("async", load.get("variants").get(0).stringValue());
    assertEquals(4, load.get("blocks").intValue());
    assertTrue(load.get("overrides").toString().contains("async.maxLag=30ms"), load::toString);
    JsonNode run = dryRun("run", "smoke", "--tuned", file.toString());
    assertTrue(run.get("observations").size() > 0, run::toString);
    run.get("observations")
        .forEach(each -> assertEquals("async", each.get("variant").stringValue()));
  }

  @Test
  void shouldKeepAReplicatedFileReadableForASingleLog() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tuned.yaml"), "# replication: log-3-2-2-received\nvariant: async\n");
    assertEquals(Variant.ASYNC, WalOptions.read(file).variant());
    JsonNode load = dryRun("load", "--rate", "1k/s", "--tuned", file.toString());
    assertEquals("log-3-2-2-received-loopback", load.get("replications").get(0).stringValue());
    Invocation both =
        Invocation.of("load", "--tuned", file.toString(), "--quorum", "3/2/2", "--dry-run");
    assertTrue(both.err().contains("omit --quorum"), both.err());
    Files.writeString(file, "# replication: many\nvariant: async\n");
    Invocation wrong = Invocation.of("load", "--tuned", file.toString(), "--dry-run");
    assertEquals(ExitCode.USAGE.code(), wrong.code(), wrong.err());
    assertTrue(wrong.err().contains("must be like log-3-2-2-synced"), wrong.err());
  }

  @ParameterizedTest
  @CsvSource({
    "load --rate 1k/s, log-3-2-2-synced-hosts, 1",
    "run, log-3-2-2-synced-processes, 1",
    "load --rate 1k/s --processes 3, log-3-2-2-synced-processes, 0",
    "load --rate 1k/s --zones rack, log-3-2-2-synced-processes, 0",
    "load --rate 1k/s --loopback, log-3-2-2-synced-loopback, 0",
    "load --rate 1k/s, log-3-2-2-synced-loopback, 0",
    "load --rate 1k/s, log-3-2-2-synced, 1"
  })
  void shouldNotDropTheTunedPlacementInSilence(String command, String label, int notes)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tuned.yaml"), "replication: " + label + "\nvariant: group\n");
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(
        List.of("--tuned=" + file, "--dry-run", "--json", "--dir=" + folder.resolve("data")));
    Invocation dry = Invocation.of(words.toArray(String[]::new));
    assertTrue(dry.out().startsWith("{"), dry.err());
    assertEquals(
        notes, dry.err().lines().filter(it -> it.contains("where the replicas run")).count());
  }

  @Test
  void shouldNameFileLineAndKeyOfAWrongSetting() throws IOException {
    Path file = Files.writeString(folder.resolve("t.yaml"), "variant: async\nlagNs: 30ms\n");
    for (String command : List.of("run", "load", "crash")) {
      Invocation wrong = Invocation.of(command, "--tuned", file.toString());
      assertEquals(ExitCode.USAGE.code(), wrong.code(), wrong.err());
      assertTrue(
          wrong.err().contains(file + ", line 2: lagNs=30ms, must be a whole number"), wrong.err());
    }
    Invocation both =
        Invocation.of("load", "--tuned", file.toString(), "--variant", "group", "--dry-run");
    assertTrue(both.err().contains("omit --variant"), both.err());
    Invocation missing = Invocation.of("load", "--tuned", "nowhere.yaml", "--dry-run");
    assertTrue(missing.err().contains("there is no file nowhere.yaml"), missing.err());
  }

  private JsonNode dryRun(String... words) throws IOException {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(List.of("--dry-run", "--json", "--dir", folder.resolve("data").toString()));
    Invocation invocation = Invocation.of(all.toArray(String[]::new));
    assertTrue(invocation.out().startsWith("{"), invocation.err());
    return new JsonMapper().readTree(invocation.out());
  }

  @ParameterizedTest
  @CsvSource({"tune --rate 1k/s", "load --rate 1k/s", "quorum run"})
  void shouldNotNameAnOptionThatWasNotTypedForAnUnknownLeader(String command) {
    Invocation wrong =
        Invocation.of((command + " --zones three-zones --leader x --dry-run").split(" "));
    assertEquals(ExitCode.USAGE.code(), wrong.code(), wrong.err());
    assertTrue(wrong.err().contains("--leader can't be 'x'"), wrong.err());
  }

  @Test
  void shouldJudgeEachOfSeveralQuorumsByItself() throws IOException {
    String tried =
        dryRun("tune", "--rate", "1k/s", "--quorum", "3,3 of 4", "--failures", "one")
            .get("settings")
            .toString();
    assertTrue(tried.contains("3/2/2 synced") && tried.contains("4/2/3 written"), tried);
    assertFalse(tried.contains("3/2/2 written"), tried);
  }
}
