package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.ackmark.results.Cost;
import org.ackmark.results.Limit;
import org.junit.jupiter.api.Test;

class WarmthTest {
  private static final Cost BUSY = Cost.counted(8_000L, 8_000.0, 1.0).withUsage(null, 100_000.0);
  private static final Cost WAITING = Cost.counted(100L, 100.0, 1.0).withUsage(null, 100_000.0);

  @Test
  void shouldNameTheCompilerAboveFivePercentOfACore() {
    assertEquals(Optional.empty(), new Warmth(0.05, 1, 50_000, false, null).doubt(BUSY));
    assertEquals(
        Limit.Cause.COMPILER,
        new Warmth(0.051, 1, 50_000, false, null).limit(BUSY).orElseThrow().cause());
  }

  @Test
  void shouldNotPassUncompiledCodeUnlessTheLogMostlyWaits() {
    assertTrue(new Warmth(0.0, 1, 500, false, null).doubt(BUSY).isPresent());
    assertEquals(Optional.empty(), new Warmth(0.0, 1, 500, false, null).doubt(WAITING));
  }

  @Test
  void shouldReportAColdCacheOnlyAfterManyReads() {
    Limit limit = new Limit(Limit.Cause.UNKNOWN, "Nothing.", null);
    assertEquals(limit, new Warmth(0.0, 1, 1, false, 4096.0).withColdCache(limit));
    assertTrue(
        new Warmth(0.0, 1, 1, false, 3e7)
            .withColdCache(limit)
            .evidence()
            .contains("read 28.6 MiB/s"));
  }

  @Test
  void shouldNeitherPassNorBlameACompilerThatWasNotSeen() {
    Warmth unknown = new Warmth(null, 1, 50_000, false, null);
    assertTrue(unknown.doubt(BUSY).isPresent());
    assertEquals(Optional.empty(), unknown.limit(BUSY));
  }
}
