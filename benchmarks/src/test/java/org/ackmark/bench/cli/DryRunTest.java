package org.ackmark.bench.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DryRunTest {
  @TempDir private Path folder;

  private Invocation dry(String words) {
    String[] place = {"--dry-run", "--dir", folder.resolve("data").toString()};
    return Invocation.of(
        Stream.concat(Stream.of(words.split(" ")), Stream.of(place)).toArray(String[]::new));
  }

  private JsonNode plan(String words) throws IOException {
    Invocation invocation = dry(words + " --json");
    assertEquals(0, invocation.code(), invocation.err());
    assertFalse(Files.exists(folder.resolve("data")), "a dry run has made its directory");
    return new JsonMapper().readTree(invocation.out());
  }

  @Test
  void shouldTellTheTimeOfCrashesOnlyIfItIsLimited() throws IOException {
    String crash = "crash --variant group --variant sync --class kill,simulated";
    assertEquals(80_000_000_000L, plan(crash + " --time 80s").get("timeNs").longValue());
    JsonNode byStates = plan(crash + " --states 7");
    assertFalse(byStates.hasNonNull("timeNs"), byStates::toString);
    assertEquals(7, byStates.at("/steps/1/states").intValue());
  }

  @ParameterizedTest
  @CsvSource({"quorum run", "load --rate 100/s", "tune --slo p99<10ms"})
  void shouldPlanAReplicaForEachLoginWithoutLoggingIn(String command) {
    Invocation invocation = dry(command + " --ssh db2.invalid:/mnt/a,db3.invalid");
    assertEquals(0, invocation.code(), invocation.err());
    assertTrue(invocation.out().contains("the hosts of --ssh were not checked"), invocation.out());
    String tooMany = command.startsWith("tune") ? " --quorum 5" : " --quorum 5/3/3";
    Invocation refused = dry(command + tooMany + " --ssh db2.invalid,db3.invalid");
    assertEquals(2, refused.code(), refused.out());
    assertTrue(refused.err().contains("--ssh"), refused.err());
  }

  @Test
  void shouldObeyAGivenNumberOfBlocksInAComparison() throws IOException {
    String slowed = " --variant group --handicap slow:syncDelay=40us";
    Path open = Files.writeString(folder.resolve("open.yaml"), "extends: gate");
    Path fixed = Files.writeString(folder.resolve("fixed.yaml"), "extends: gate\nblocks: 7");
    assertEquals(21, plan("run gate -p blocks=7" + slowed).get("observations").size());
    assertEquals(21, plan("run " + fixed + slowed).get("observations").size());
    assertTrue(dry("run " + open + slowed).out().startsWith("until decided"));
    assertEquals(80e9, plan("run gate --time 80s" + slowed).get("timeNs").doubleValue());
  }

  @Test
  void shouldTellTheTimeAndBytesOfAProbe() throws IOException {
    JsonNode plan = plan("probe --time 5s --no-network");
    assertEquals(5e9, plan.get("timeNs").doubleValue(), 1e6);
    assertTrue(plan.get("maxBytes").longValue() > 0);
    assertFalse(plan("probe --verify").hasNonNull("maxBytes"));
  }

  @ParameterizedTest
  @CsvSource({
    "run gate --against nosuchref, nosuchref",
    "run gate --against no-such.jar, no such jar",
    "quorum run --ssh db2.invalid --hosts h.yaml, mutually exclusive",
    "quorum run --ssh db2.invalid --processes 2, mutually exclusive",
    "quorum run --ssh db2.invalid --zones rack, combined with --ssh",
    "crash --fs zfs, unknown file system",
    "crash --replay nowhere, contains no saved crash state"
  })
  void shouldRefuseWhatTheRunRefuses(String words, String cause) {
    Invocation invocation = dry(words);
    assertEquals(2, invocation.code(), invocation.out());
    assertTrue(invocation.err().contains(cause), invocation.err());
  }

  @ParameterizedTest
  @CsvSource({"crash --class kill", "probe"})
  void shouldRefuseADirectoryWithOtherFiles(String words) throws IOException {
    Files.createFile(Files.createDirectory(folder.resolve("data")).resolve("mine"));
    assertEquals(2, dry(words).code());
  }

  @ParameterizedTest
  @ValueSource(strings = {"run tradeoffs --list", "quorum run --list", "load", "tune --rate 1k/s"})
  void shouldNotRefuseTheTablesWordsForAQuorum(String command) {
    Function<String, Invocation> with =
        quorum ->
            Invocation.of(
                Stream.concat(
                        Stream.of(command.split(" ")), Stream.of("--dry-run", "--quorum", quorum))
                    .toArray(String[]::new));
    Invocation taken = with.apply("3 of 4");
    assertEquals(0, taken.code(), taken.err());
    assertTrue(taken.out().matches("(?s).*(4.2.3|3 of 4).*"), taken.out());
    assertEquals(2, with.apply("4 of 3").code());
  }
}
