package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.ackmark.bench.crash.lab.SmallLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code -Dcrash.faults=100} tests each log with each fault more often than the build does. */
@Timeout(3600)
class FaultLabIT {
  private static final int TIMES = Integer.getInteger("crash.faults", 1);

  @TempDir private Path folder;

  private static long seed() {
    long seed = Long.getLong("seed", 20_261_123);
    System.out.println("FaultLabIT seed=" + seed);
    return seed;
  }

  private static List<TestedLog> small(Variant... variants) {
    return Stream.of(variants).map(v -> SmallLog.of(TestedLog.of(WalOptions.of(v)))).toList();
  }

  private static void requireAllAsIntended(List<FaultTrial.Result> results) {
    assertEquals(List.of(), results.stream().filter(result -> !result.asIntended()).toList());
  }

  @Test
  void shouldKeepAcknowledgedRecordsOnFailingSimulatedDisks() throws Exception {
    for (int i = 0; i < TIMES; i++) {
      requireAllAsIntended(
          new FaultLab(seed() + i)
              .results(
                  small(Variant.GROUP, Variant.GROUP_DIRECT, Variant.MMAP_SYNC, Variant.ASYNC)));
    }
  }

  @Test
  void shouldKeepAcknowledgedRecordsOnAFailingRealDisk() throws Exception {
    SplittableRandom random = new SplittableRandom(seed());
    List<FaultTrial.Result> results = new ArrayList<>();
    for (TestedLog subject : small(Variant.BUFFERED, Variant.GROUP)) {
      for (FaultScenario fault : FaultScenario.values()) {
        if (fault != FaultScenario.SYNCS_LIE) { // this disk loses nothing, so it has no effect
          RealFailingDisk disk = new RealFailingDisk(folder.resolve("log-" + results.size()));
          results.add(new FaultTrial(subject, fault, disk, random.nextLong()).run());
        }
      }
    }
    requireAllAsIntended(results);
  }

  /** The negative control: a log that promises more than it keeps must be detected. */
  @Test
  void shouldCatchALogThatLoses() throws Exception {
    TestedLog buffered = small(Variant.BUFFERED).getFirst();
    FaultTrial.FailingDisk power = new FaultLab.FailingSimDisk(Variant.SYNC.guarantee(), 1);
    FaultTrial.Result result =
        new FaultTrial(buffered, FaultScenario.WRITE_FAILS_ONCE, power, 1).run();

    assertFalse(result.asIntended());
    assertTrue(result.verdict().loss().records() > 0, result::seen);
  }
}
