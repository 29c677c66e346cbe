package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.ackmark.bench.cli.Invocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What a plan says before anything is measured. */
class PlanTextTest {
  @TempDir Path folder;

  private Invocation dry(String options) {
    return Invocation.of(
        Stream.concat(
                Stream.of(("run --dry-run " + options).split(" ")),
                Stream.of("--dir", folder.toString()))
            .toArray(String[]::new));
  }

  private JsonNode plan(String options) throws IOException {
    return new JsonMapper().readTree(dry(options + " --json").out());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--variant async -p async.interval=10ms,5s | longer than a measurement | true",
        "--variant async -p async.interval=10ms,1s | longer than a measurement | false"
      })
  void shouldSayWhereARowIsNotWhatItsNameSuggests(String options, String words, boolean said) {
    Invocation dry = dry(options);
    assertTrue(dry.out().contains("observations"), dry.err());
    assertEquals(said, dry.out().contains(words), dry.out());
  }

  @ParameterizedTest
  @CsvSource({
    "--quorum 3, written-loopback",
    "smoke --quorum 3, written-loopback",
    "tradeoffs --quorum 3, written-loopback",
    "--quorum 3 --loopback, written-loopback",
    "--quorum 3 --fault down, written-processes",
    "--zones rack, written-processes",
    "--quorum 3 --level synced, synced-loopback",
    "--quorum 3 -p workloads.placement=one-process, written"
  })
  void shouldNotGiveReplicasQueuesOrSyncsUnasked(String options, String label) {
    String plan = dry("--variant async " + options).out();
    assertTrue(plan.contains("log-3-2-2-" + label), plan);
    assertEquals(label.endsWith("loopback"), plan.contains("-loopback"), plan);
    assertEquals(label.startsWith("synced"), plan.contains("log-3-2-2-synced"), plan);
  }

  @ParameterizedTest
  @CsvSource({"quick, 10", "'--variant sync,group --writers 1,8', 2", "gate, 4", "quorum, 8"})
  void shouldFitAnyProfileIntoTheGivenTime(String options, int minutes) throws IOException {
    double share =
        plan(options + " --time " + minutes + "m").path("timeNs").asDouble() / minutes / 60e9;
    assertTrue(share > 0.6 && share <= 1, "share=" + share);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "--allow-busy                           | tradeoffs",
        "--time 10m --seed 1                    | tradeoffs",
        "-p blocks=3 -p observation.time=1s     | tradeoffs",
        "--variant sync,group -p blocks=2       | quick",
        "--variant sync,group -p blocks=3       | sweep",
        "-p variants=group                      | quick",
        "-p async.interval=5ms                  | quick",
        "--writers 8                            | quick",
        "--quorum 3                             | quick",
        "--handicap slow:syncDelay=1ms          | quick",
        "--writers 1,8                          | sweep"
      })
  void shouldLeaveTheFirstTableOnlyForAnOptionThatChoosesRows(String options, String profile)
      throws IOException {
    String seeded = options.contains("--seed") ? options : options + " --seed 1";
    assertEquals(plan(profile + " " + seeded), plan(seeded));
    assertNotEquals(plan("gate " + seeded), plan(seeded));
  }

  @Test
  void shouldSayHowMuchTimeAProfileNeeds() {
    assertTrue(dry("standard --time 1m").err().contains("these rows need"));
  }

  @Test
  void shouldAnnounceTheLikelyBytesAndNotTheLimit() throws IOException {
    String options = "--variant group --writers 1 --record-bytes 128B";
    assertTrue(plan(options).path("likelyBytes").asLong() < 3L << 30);
    assertFalse(dry(options).out().contains("at most"));
  }
}
