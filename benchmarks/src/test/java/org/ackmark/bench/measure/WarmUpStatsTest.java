package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.ackmark.results.model.Cost;
import org.ackmark.results.model.Limit;
import org.junit.jupiter.api.Test;

class WarmUpStatsTest {
  private static final Cost BUSY =
      SampleCosts.withUsage(Cost.counted(8_000L, 8_000.0, 1.0), null, 100_000.0);
  private static final Cost WAITING =
      SampleCosts.withUsage(Cost.counted(100L, 100.0, 1.0), null, 100_000.0);

  @Test
  void shouldNotDropAClosedLoopsWindowForALittleCompiling() {
    double one = WarmUpStats.maxCoresInClosedLoop(1);
    double five = WarmUpStats.maxCoresInClosedLoop(5);
    assertTrue(new WarmUpStats(0.08, 1, 50_000, false, null).doubt(BUSY, one).isEmpty());
    assertTrue(new WarmUpStats(0.3, 1, 50_000, false, null).doubt(BUSY, one).isPresent());
    assertTrue(new WarmUpStats(0.3, 1, 50_000, false, null).doubt(BUSY, five).isEmpty());
    assertTrue(new WarmUpStats(0.6, 1, 50_000, false, null).doubt(BUSY, five).isPresent());
  }

  @Test
  void shouldNameTheCompilerAboveFivePercentOfACore() {
    assertEquals(
        Optional.empty(),
        new WarmUpStats(0.05, 1, 50_000, false, null).doubt(BUSY, WarmUpStats.MAX_COMPILER_CORES));
    assertEquals(
        Limit.Cause.COMPILER,
        new WarmUpStats(0.051, 1, 50_000, false, null)
            .limit(BUSY, WarmUpStats.MAX_COMPILER_CORES)
            .orElseThrow()
            .cause());
  }

  @Test
  void shouldNotPassUncompiledCodeUnlessTheLogMostlyWaits() {
    assertTrue(
        new WarmUpStats(0.0, 1, 500, false, null)
            .doubt(BUSY, WarmUpStats.MAX_COMPILER_CORES)
            .isPresent());
    assertEquals(
        Optional.empty(),
        new WarmUpStats(0.0, 1, 500, false, null).doubt(WAITING, WarmUpStats.MAX_COMPILER_CORES));
  }

  @Test
  void shouldReportAColdCacheOnlyAfterManyReads() {
    Limit limit = new Limit(Limit.Cause.UNKNOWN, "Nothing.", null);
    assertEquals(limit, new WarmUpStats(0.0, 1, 1, false, 4096.0).withColdCache(limit));
    assertTrue(
        new WarmUpStats(0.0, 1, 1, false, 3e7)
            .withColdCache(limit)
            .evidence()
            .contains("read 28.6 MiB/s"));
  }

  @Test
  void shouldNeitherPassNorBlameACompilerThatWasNotSeen() {
    WarmUpStats unknown = new WarmUpStats(null, 1, 50_000, false, null);
    assertTrue(unknown.doubt(BUSY, WarmUpStats.MAX_COMPILER_CORES).isPresent());
    assertEquals(Optional.empty(), unknown.limit(BUSY, WarmUpStats.MAX_COMPILER_CORES));
  }
}
