package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.util.List;
import java.util.Map;
import org.ackmark.bench.cli.Program;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JMH's own command line. */
@Tag("alone") // JMH takes a lock for the whole machine
class JmhByHandIT {
  @ParameterizedTest
  @CsvSource({
    "TradeoffBenchmark.putAsync -p copies=2of3 -i 1, 0, ops/s",
    "TradeoffBenchmark.put$ -p copies=alone -i 1, 0, p0.50",
    "TradeoffBenchmark.put$ -p copies=7, 1, copies=7",
    "TradeoffBenchmark.putAsync -bm sample, 1, wrong score",
    "TradeoffBenchmark.putAsync -opi 1, 1, wrong score",
    "LoopBenchmark -bm sample, 1, wrong score",
    "LoopBenchmark -t 2, 1, wrong score",
    "RecoveryBenchmark -bm avgt, 1, wrong score",
    "ReopenBenchmark -bs 2, 1, wrong score",
    "SnapshotBenchmark -i 2, 1, wrong score"
  })
  void shouldRefuseOnlyOptionsThatWouldGiveAWrongScore(String options, int code, String words)
      throws Exception {
    List<String> before = workspaces();
    String line = "jmh " + options + " -p variant=group -f 0 -wi 0 -r 10ms -foe true";
    Process jmh = Program.start(line.split(" "));
    String said = Program.rest(jmh);

    assertEquals(code, jmh.waitFor(), said);
    assertTrue(said.contains(words), said);
    assertEquals(before, workspaces());
  }

  @Test
  void shouldLeaveNoFilesAfterAFailedSetUp() throws Exception {
    List<String> before = workspaces();
    Process jmh = Program.start("jmh LogBenchmark.commit$ -p variant=missing -f 1".split(" "));
    String said = Program.rest(jmh);

    assertEquals(1, jmh.waitFor(), said);
    assertTrue(said.contains("must be one of"), said);
    assertEquals(before, workspaces());
  }

  @Test
  void shouldLeaveNoFilesOnTheChosenDiskWhenStoppedWhileWriting(@TempDir File disk)
      throws Exception {
    String line = "jmh LogBenchmark.commit$ -p variant=async -f 0 -wi 0 -i 1000 -r 100ms";
    Process jmh =
        Program.start(Map.of("JDK_JAVA_OPTIONS", "-Dackmark.dir=" + disk), line.split(" "));
    try {
      Program.awaitLine(jmh, "Iteration   2");
      assertEquals(1, disk.list().length);
    } finally {
      jmh.toHandle().destroy();
      jmh.waitFor();
    }
    assertEquals(List.of(), List.of(disk.list()));
  }

  @ParameterizedTest
  @CsvSource({"sync, 1", "'memory,sync', 1", "memory, 0"})
  void shouldNotReportTheSpeedOfMemoryAsThatOfSyncs(String variants, int code) throws Exception {
    String line = "jmh LogBenchmark.commit$ -f 0 -wi 0 -i 1 -r 10ms -p variant=" + variants;
    Process jmh =
        Program.start(Map.of("JDK_JAVA_OPTIONS", "-Dackmark.dir=/dev/shm"), line.split(" "));
    String said = Program.rest(jmh);

    assertEquals(code, jmh.waitFor(), said);
    assertEquals(code != 0, said.contains("is in memory"), said);
  }

  private static List<String> workspaces() {
    return List.of(new File(".").list((_, name) -> name.startsWith("ackmark-jmh-")));
  }
}
