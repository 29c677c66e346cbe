package org.ackmark.bench.quorum;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.run.DiskFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class QuorumCommandIT {
  @Test
  void shouldPlanSixBlocksOfEveryLevelByDefault() {
    Invocation run = Invocation.of("quorum", "run", "--dry-run", "--list");
    assertEquals(0, run.code(), run.err());
    assertTrue(run.out().contains("group_commit_callbacks-64_1KiB_log-5-3-3-written"), run.out());
    assertTrue(run.out().contains("72 observations"), run.out());
  }

  @Test
  void shouldApplyTheOptions() {
    Invocation run =
        Invocation.of("quorum", "run", "--dry-run", "--quorum", "7/4/4,3/2/2", "--level", "synced");
    assertEquals(0, run.code(), run.err());
    assertTrue(run.out().contains("log-7-4-4-synced"), run.out());
    assertTrue(run.out().contains("12 observations"), run.out());
  }

  @Test
  void shouldOpenOneLogAfterAnotherOnKeptNodesAndAnswer() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      String workload =
          """
          - benchmark: commit
            threadKind: callbacks
            writers: 8
            quorum: [2/2/1]
            level: [received, synced]
            placement: processes
          """;
      Path out = folder.path().resolve("out");
      Invocation run =
          Invocation.of(
              "quorum",
              "run",
              folder.profile("group", workload),
              "--allow-busy",
              "-p",
              "observation.keptWarmUp=100ms",
              "--out",
              out.toString(),
              "--dir",
              Files.createDirectories(folder.path().resolve("data")).toString());
      assertEquals(0, run.code(), run.err());
      assertEquals(
          List.of("0", "0"),
          new JsonMapper().readTree(out.resolve("jmh.json").toFile()).findValuesAsString("forks"));
      // Other tests may take the CPU, which leaves the rows without advice.
      assertTrue(
          run.out()
              .matches(
                  "(?s).*(consider group on 1 of 2 replicas|on 1 of 2 replicas \\S+\\n~ group"
                      + " +synced).*"),
          run.out());
      assertFalse(run.out().contains(" 0 ns"), run.out());
      assertTrue(Files.readString(out.resolve("report.html")).contains("id=\"sweep\""));
    }
  }

  @Test
  void shouldShowNoVariantForAnEngine() {
    Invocation run = Invocation.of("quorum", "run", "--engine", "ratis", "--dry-run");
    assertEquals(0, run.code(), run.err());
    assertTrue(
        run.out().contains("ratis_store-put_virtual-64_1KiB_keys-2000_ratis-5-3-3-synced-forced"),
        run.out());
    assertTrue(run.out().contains("ratis-3-2-2-synced-forced-default-reads"), run.out());
    assertTrue(run.out().contains("13 observations"), run.out());
    assertFalse(run.out().contains("group"), run.out());
  }

  @Test
  void shouldUseOnlyTheChosenSyncModeOfAnEngine() {
    Invocation run =
        Invocation.of("run", "--engine", "ratis", "--sync", "unsafe-flush", "--dry-run");
    assertEquals(0, run.code(), run.err());
    assertTrue(run.out().contains("ratis-1-1-1-written-unsafe-flush"), run.out());
    assertTrue(run.out().contains("5 observations"), run.out());
  }

  @Test
  void shouldUseAMajorityForTheProcessesOfAnEngine() {
    Invocation run =
        Invocation.of("quorum", "run", "--engine", "ratis", "--processes", "3", "--dry-run");
    assertEquals(0, run.code(), run.err());
    assertTrue(run.out().contains("ratis-3-2-2-received-in-memory-processes"), run.out());
    assertTrue(run.out().contains("6 observations"), run.out());
  }

  @Test
  void shouldNotStopForAVariantThatCanNotBeReplicated() {
    Invocation run =
        Invocation.of("run", "smoke", "--dry-run", "--quorum", "3/2/2", "--level=synced");
    assertEquals(0, run.code(), run.err());
    assertTrue(run.out().contains("memory is left out: it has no files"), run.out());
    assertFalse(run.out().contains("memory_commit"), run.out());
    assertTrue(run.out().contains("group_commit"), run.out());
  }

  @Test
  void shouldNotRefuseAVariantThatWasNotRequested() {
    String[] words = "run quick --dry-run --quorum 3/2/2 --variant group --level synced".split(" ");
    Invocation run = Invocation.of(words);
    assertEquals(0, run.code(), run.err());
    assertFalse(run.out().contains("memory"), run.out());
    words[6] = "memory";
    run = Invocation.of(words);
    assertEquals(2, run.code(), run.out());
    assertTrue(run.err().contains("acknowledge at level 'synced'"), run.err());
  }

  @Test
  void shouldNotMixASingleLogWithReplicatedOnes() {
    Invocation run = Invocation.of("run", "full", "--dry-run", "--quorum", "3/2/2", "--json");
    assertEquals(0, run.code(), run.err());
    assertFalse(run.out().contains("\"recovery\""));
    assertTrue(run.out().contains("\"store-put\""));
  }

  @Test
  void shouldPrintAnAmnesiaTableThatMatchesItsRule() throws IOException {
    Invocation amnesia = Invocation.of("quorum", "amnesia", "--replicas", "3", "--json");
    assertEquals(0, amnesia.code(), amnesia.err());
    JsonNode tree = new JsonMapper().readTree(amnesia.out());
    int lossy = 0;
    for (JsonNode cell : tree.path("restarts")) {
      assertEquals(cell.path("predictedSafe"), cell.path("foundSafe"), cell.toString());
      lossy += cell.path("foundSafe").asBoolean() ? 0 : 1;
      assertEquals(cell.path("missed").asInt() > 0, cell.has("restarted"), cell.toString());
    }
    assertTrue(lossy > 10, "lossy=" + lossy);
    assertTrue(tree.path("blackouts").size() > 10, amnesia.out());
  }

  @Test
  @Tag("quick")
  void shouldPrintAReadableAmnesiaTable() {
    Invocation amnesia =
        Invocation.of("quorum", "amnesia", "--replicas", "3", "--level", "written");
    assertEquals(0, amnesia.code(), amnesia.err());
    assertTrue(amnesia.out().contains("N = 3\n  W \\ k    0    1    2    3\n"), amnesia.out());
    assertTrue(amnesia.out().contains("      2    2    3    -    -\n"), amnesia.out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"log-3-2-2-synced", "log-3-1-3-written"})
  void shouldKeepWhatWasAcknowledgedWhenTheLeaderIsLost(String log, @TempDir Path folder) {
    String words = "quorum check --operations 400 --clients 4 --leader-changes 3 --replication";
    Invocation check = Invocation.of((words + " " + log + " --dir " + folder).split(" "));
    assertEquals(0, check.code(), check.err());
    assertTrue(check.out().contains("\n3 leader changes\n"), check.out());
    assertTrue(check.out().contains("linearizable: 400 operations"), check.out());
  }

  @ParameterizedTest
  @CsvSource({
    "check --leader-changes 2, require a replicated log with several replicas in this process",
    "check --leader-changes -1 --replication log-3-2-2-synced, must be 0 or more",
    "amnesia --replicas 8, --replicas is 8",
    "amnesia --level durable, durable",
    "check --replication abd-3-2, --replication",
    "check --variant grop, did you mean 'group'?",
    "check --keys 0, --keys is 0",
    "check no-such-file.json, no such file",
    "run --quorum 3/2, must be N/R/W",
    "stale --quorum 3/4/1, must have N from 1 to 7",
    "stale --quorum 7/1/1, '--quorum 7/1/1: N is 7, must be from 1 to 6'",
    "stale --processes 9, '--processes is 9, must be from 1 to 6'",
    "stale --quorum 5/1/1 --processes 3, '5 replicas, but --processes is 3; the two numbers must be"
        + " equal'",
    "stale --delay 20s --processes 3, '--delay is 20s, must be from 0ns to 10s'",
    "run --namespaces 8, '--namespaces is 8, must be from 1 to 7'",
    "'run --quorum 1/1/1,5/3/3 --processes 3', '5 replicas, but --processes is 3; the two numbers"
        + " must be equal'",
    "check --processes 8, '--processes is 8, must be from 1 to 7'",
    "check --replication abd-5-3-3-synced --processes 3, '5 replicas, but --processes is 3'",
    "check --replication abd-3-2-2-synced-hosts, requires a hosts file: specify --hosts FILE",
    "check --replication abd-3-2-2-synced-processes --namespaces 3, specify conflicting replica"
        + " placements",
    "stale --processes 3 --namespaces 3, specify only one",
    "check --delay 1ms --replication abd-3-2-2-synced-one-process, has no network links",
    "stale --after 3, needs a unit",
    "stale --samples 0, --samples is 0",
    "stale --variant memory, acknowledge at level 'synced'",
    "run --level synced --protocol paxos, can't be 'paxos'",
    "run --engine raft, --engine is 'raft'",
    "run --engine ratis --protocol abd, use one",
    "run quorum --engine ratis, Ratis can be measured only as a key-value store",
    "run --engine ratis --quorum 3/1/3, always uses a majority",
    "run --engine ratis --namespaces 3, do not authenticate each other",
    "run --engine ratis --handicap slow:syncDelay=1ms, slows only the syncs of Ackmark's own logs",
    "check --engine ratis --replication abd-3-2-2-synced, name different protocols",
    "check --replication ratis-3-3-1-synced, always uses a majority"
  })
  void shouldNameTheMistake(String words, String sentence) {
    Invocation invocation = Invocation.of(("quorum " + words).split(" "));
    assertEquals(2, invocation.code(), invocation.err());
    assertTrue(invocation.err().contains(sentence), invocation.err());
  }

  @Test
  @Tag("quick")
  void shouldFindRegistersLinearizable() throws IOException {
    try (DiskFolder folder = new DiskFolder()) {
      Path history = folder.path().resolve("history.json");
      Invocation check =
          Invocation.of(
              "quorum",
              "check",
              "--operations",
              "3000",
              "--dir",
              folder.path().resolve("data").toString(),
              "--out",
              history.toString());
      assertEquals(0, check.code(), check.err() + check.out());
      assertTrue(check.out().contains("linearizable: 3,000 operations"), check.out());
      Invocation again = Invocation.of("quorum", "check", history.toString());
      assertEquals(0, again.code(), again.err());
      assertTrue(again.out().contains("linearizable: 3,000 operations"), again.out());
    }
  }

  @Test
  void shouldFindRatisLinearizableAndNameNoVariant() throws IOException {
    try (DiskFolder folder = new DiskFolder()) {
      String data = folder.path().resolve("data").toString();
      Invocation check =
          Invocation.of(
              "quorum",
              "check",
              "--replication",
              "ratis-3-2-2-synced",
              "--operations",
              "2000",
              "--dir",
              data);
      assertEquals(0, check.code(), check.err() + check.out());
      assertTrue(
          check.out().startsWith("ratis-3-2-2-synced-forced-loopback: 2,000 op"), check.out());
      assertTrue(check.out().contains("linearizable: 2,000 operations"), check.out());
    }
  }

  @Test
  void shouldFailAHistoryThatIsNotLinearizable() throws IOException {
    try (DiskFolder folder = new DiskFolder()) {
      Path history = folder.path().resolve("history.json");
      Files.writeString(
          history,
          """
          [
          {"clientId":0,"input":{"key":"x","op":"write","value":7},"call":10,"output":{"outcome":"ok"},"return":20},
          {"clientId":1,"input":{"key":"x","op":"read"},"call":30,"output":{"outcome":"ok","value":0},"return":40}
          ]
          """);
      Invocation check = Invocation.of("quorum", "check", history.toString());
      assertEquals(1, check.code(), check.out() + check.err());
      assertTrue(check.out().startsWith("NOT linearizable"), check.out());
    }
  }
}
