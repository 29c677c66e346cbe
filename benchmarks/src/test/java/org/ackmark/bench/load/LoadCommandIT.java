package org.ackmark.bench.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.bench.cli.Invocation;
import org.ackmark.bench.command.ExitCode;
import org.ackmark.bench.run.DiskFolder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class LoadCommandIT {
  private static Invocation load(DiskFolder folder, String... words) throws IOException {
    Path data = Files.createDirectories(folder.path().resolve("data"));
    List<String> all = new ArrayList<>(List.of("load", "--allow-busy", "--time", "1500ms"));
    all.addAll(List.of("--warm-up", "100ms", "--dir", data.toString()));
    all.addAll(List.of("--out", folder.path().resolve("out").toString()));
    all.addAll(List.of(words));
    return Invocation.of(all.toArray(String[]::new));
  }

  @Test
  @Tag("quick")
  void shouldEndWithOneWhereNoRateMeetsTheObjective() throws IOException {
    try (DiskFolder folder = new DiskFolder()) {
      Invocation invocation =
          load(folder, "--rate", "40/s", "--slo", "max<1us", "--variant", "buffered", "--json");
      JsonNode tree = new JsonMapper().readTree(invocation.out());
      String status = tree.at("/observations/0/status").asString();
      // After so short a warm-up, a window that takes some CPU time counts as cold.
      boolean cold = tree.at("/observations/0/limit/cause").asString().equals("compiler");
      boolean starved = tree.at("/observations/0/metrics/cpuCompetitionPercent").asDouble() > 15;
      ExitCode expected = // a busy machine may miss even this rate
          status.equals("missed")
              ? ExitCode.FAILED
              : cold || starved ? ExitCode.INCONCLUSIVE : ExitCode.NOT_MET;
      assertEquals(expected.code(), invocation.code(), invocation.err());
      assertEquals("complete", tree.get("status").stringValue());
      assertEquals("max<1us", tree.get("variants").get(0).get("slo").stringValue());
      assertTrue(tree.get("variants").get(0).get("highestPerSecond") == null);
      assertEquals("load", tree.get("observations").get(0).get("benchmark").stringValue());
    }
  }

  @Test
  void shouldEndWithFiveWhereARateThatWasAskedForIsNotHeld() throws IOException {
    try (DiskFolder folder = new DiskFolder()) {
      Invocation invocation =
          load(folder, "--rate", "1M/s", "--variant", "sync", "--writers", "64");
      assertEquals(ExitCode.FAILED.code(), invocation.code(), invocation.err());
      assertTrue(invocation.out().contains("missed its rate"), invocation.out());
    }
  }

  @Test
  void shouldLoadReplicasInProcessesOfTheirOwn() throws IOException {
    try (DiskFolder folder = new DiskFolder()) {
      Invocation invocation =
          load(folder, "--rate", "300/s", "--processes", "3", "--quorum", "3/2/2", "--json");
      JsonNode tree = new JsonMapper().readTree(invocation.out());
      // A busy machine may miss the rate, which is inconclusive if sharing it explains the miss.
      boolean missed = tree.at("/observations/0/status").asString().equals("missed");
      assertTrue(
          (missed ? List.of(3, 5) : List.of(0)).contains(invocation.code()), invocation::err);
      JsonNode variant = tree.get("variants").get(0);
      assertEquals("log-3-2-2-synced-processes", variant.get("replication").stringValue());
      JsonNode observation = tree.get("observations").get(0);
      JsonNode params = observation.get("params");
      assertEquals(3, params.get("replicas").intValue(), observation::toString);
      assertEquals(2, params.get("writeQuorum").intValue(), observation::toString);
      assertEquals("processes", params.get("placement").stringValue(), observation::toString);
      assertTrue(observation.get("syncsPerCommit").doubleValue() > 0, observation::toString);
    }
  }

  @Test
  void shouldWarmProcessesUpLongerByDefault() throws IOException {
    JsonNode tree = dryRun("--processes", "3", "--level", "written,synced");
    assertEquals("auto", tree.get("warmUp").stringValue());
    assertEquals(6, tree.get("replications").size(), tree::toString); // W from 1 to 3, two levels
    assertEquals("auto", dryRun("--quorum", "3/2/2").get("warmUp").stringValue());
    assertEquals(
        1_000_000_000L, dryRun("--processes", "3", "--warm-up", "1s").get("warmUpNs").longValue());
  }

  @Test
  void shouldTakeSeveralBlocksOnlyToCompareOrForACurve() throws IOException {
    assertEquals(4, dryRun("--rate", "1k/s", "--variant", "group,sync").get("blocks").intValue());
    assertEquals(
        4, dryRun("--rate", "1k/s", "--record-bytes", "4KiB,128B").get("blocks").intValue());
    assertEquals(1, dryRun("--rate", "1k/s").get("blocks").intValue());
    assertEquals(3, dryRun("--variant", "group,sync").get("blocks").intValue());
  }

  @Test
  void shouldNameRowsByTheirQuorumAndSettings() {
    String out =
        Invocation.of("load", "--dry-run", "--quorum", "none,3", "-p", "group.maxDelay=0s,1ms")
            .out();
    assertTrue(out.contains("group unreplicated (maxDelay 0):"), out);
    assertTrue(out.contains("group 2 of 3 (maxDelay 1 ms):"), out);
  }

  private static JsonNode dryRun(String... words) throws IOException {
    List<String> all = new ArrayList<>(List.of("load", "--dry-run", "--json"));
    all.addAll(List.of(words));
    Invocation invocation = Invocation.of(all.toArray(String[]::new));
    assertEquals(ExitCode.OK.code(), invocation.code(), invocation.err());
    return new JsonMapper().readTree(invocation.out());
  }

  @Test
  void shouldShowWhatItWouldDoAndTouchNothing() {
    Invocation invocation = Invocation.of("load", "--dry-run", "--dir", "none-at-all");
    assertEquals(ExitCode.OK.code(), invocation.code(), invocation.err());
    assertTrue(invocation.out().contains("from a light load"), invocation.out());
    assertFalse(Files.exists(Path.of("none-at-all")));
  }

  @Test
  void shouldDivideTheRateAmongTheShards() throws IOException {
    try (DiskFolder folder = new DiskFolder()) {
      Invocation invocation =
          load(folder, "--rate", "600/s", "--shards", "1,3", "--store", "--json");
      JsonNode tree = new JsonMapper().readTree(invocation.out());

      assertEquals(3, tree.at("/observations/1/params/shards").asInt(), invocation.err());
      assertEquals(600, tree.at("/observations/1/metrics/offeredPerSecond").asDouble(), 120);
      assertTrue(tree.at("/observations/1/metrics").has("slowestShardShare"));
      assertTrue(tree.get("comparison").asString().contains("group on 3 shards"));
    }
  }
}
