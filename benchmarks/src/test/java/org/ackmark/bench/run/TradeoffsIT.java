package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.ackmark.bench.cli.Invocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class TradeoffsIT {
  @Test
  @Timeout(300)
  void shouldPrintEveryCellOfLocalAndReplicatedRowsAsJson() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      String out = folder.path().resolve("out").toString();
      String options =
          "run tradeoffs --json --allow-busy --variant sync --quorum 3/2/2 -p blocks=1 -p"
              + " observation.rehearsal=1ms -p observation.time=50ms -p observation.bytes=16MiB -p"
              + " observation.warmUpBytes=4MiB -p log.segmentBytes=1MiB -p"
              + " observation.sustain=100ms";
      Invocation run =
          Invocation.of(
              Stream.concat(
                      Stream.of(options.split(" ")),
                      Stream.of("--dir", folder.path().resolve("data").toString(), "--out", out))
                  .toArray(String[]::new));

      assertEquals(0, run.code(), run.err());
      assertTrue(
          run.err().contains("warming up") && !run.err().contains("the warm-up of"), run.err());
      assertTrue(run.err().contains("block 1 of 1 done") && !run.err().contains("[1/"), run.err());
      JsonNode json = new JsonMapper().readTree(run.out());
      JsonNode rows = json.at("/tradeoffs/0/rows");
      assertEquals(List.of("sync alone", "sync 2 of 3"), rows.findValuesAsString("name"));
      assertEquals(
          List.of("none", "none", "all", "none", "none", "none"),
          rows.findValuesAsString("extent"));
      assertEquals(Set.of("confirmed"), Set.copyOf(rows.findValuesAsString("check")));
      assertEquals(List.of("0", "1"), rows.findValuesAsString("machines"));
      assertEquals(2, rows.findValues("loneP50Ns").size());
      for (JsonNode window : json.path("observations")) {
        assertTrue(
            window.path("syncsPerCommit").asDouble()
                > 0.9 * window.at("/params/writeQuorum").asInt(1),
            window.toString());
        assertTrue(
            window.at("/metrics/pageFaults").isNumber() && window.at("/metrics/gcNs").isNumber(),
            window.toString());
        assertEquals(0, window.at("/metrics/heapGrowthBytes").asLong(-1));
      }
      assertEquals(1, Set.copyOf(json.path("observations").findValues("jvmStartedAtMs")).size());
      assertTrue(Invocation.of("machines", out).out().contains("store-put"));
    }
  }
}
