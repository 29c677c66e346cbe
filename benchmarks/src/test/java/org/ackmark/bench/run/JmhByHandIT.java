package org.ackmark.bench.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.bench.cli.Program;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** JMH's own command line. */
class JmhByHandIT {
  @ParameterizedTest
  @CsvSource({
    "TradeoffBenchmark.putAsync, thrpt, 0, ops/s",
    "TradeoffBenchmark.putAsync, sample, 1, wrong score",
    "LoopBenchmark, sample, 1, wrong score",
    "RecoveryBenchmark, avgt, 1, wrong score"
  })
  void shouldRefuseOnlyAModeThatWouldGiveAWrongScore(
      String benchmark, String mode, int code, String words) throws Exception {
    String line =
        "jmh %s -bm %s -p variant=group -p copies=2of3 -f 0 -wi 0 -i 1 -r 10ms -foe true"
            .formatted(benchmark, mode);
    Process jmh = Program.start(line.split(" "));
    String said = Program.rest(jmh);
    assertEquals(code, jmh.waitFor(), said);
    assertTrue(said.contains(words), said);
  }
}
