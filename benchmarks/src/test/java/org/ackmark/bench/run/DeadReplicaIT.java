package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.Stream;
import org.ackmark.bench.cli.Invocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class DeadReplicaIT {
  /** The long warm-up leaves the killed replica with more counts than the window has. */
  @Test
  @Timeout(300)
  void shouldShowThatWritesStopWithoutAReplicaThatEachNeeds() throws Exception {
    try (DiskFolder folder = new DiskFolder()) {
      String options =
          "run --json --allow-busy --quorum 3/1/3 --fault down -p blocks=1 -p observation.warmUp=8s"
              + " -p observation.time=3s -p observation.bytes=256MiB -p powerCuts=0s";
      Invocation run =
          Invocation.of(
              Stream.concat(
                      Stream.of(options.split(" ")),
                      Stream.of(
                          "--dir",
                          folder.path().resolve("data").toString(),
                          "--out",
                          folder.path().resolve("out").toString()))
                  .toArray(String[]::new));

      assertEquals(0, run.code(), run.err());
      JsonNode json = new JsonMapper().readTree(run.out());
      assertEquals(0, json.at("/tradeoffs/0/rows/0/operationsPerSecond").asDouble(-1));
      assertTrue(json.at("/tradeoffs/0/rows/0/healthyPerSecond").asDouble() > 0, run.out());
      assertTrue(json.at("/observations/0/syncsPerCommit").isMissingNode(), run.out());
      assertTrue(
          json.at("/sweep/sentences/0").asString().contains("acknowledges nothing"), run.out());
    }
  }
}
