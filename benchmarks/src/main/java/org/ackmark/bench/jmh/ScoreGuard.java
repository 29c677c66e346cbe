package org.ackmark.bench.jmh;

import org.openjdk.jmh.infra.BenchmarkParams;

/**
 * Refuses options of JMH with which a score would not be what it seems to be. Call it before
 * opening anything, because JMH does not tear down a trial that fails.
 */
final class ScoreGuard {
  private ScoreGuard() {}

  /** For a method that waits for so many concurrent operations. */
  static void requireThroughputOf(int operations, BenchmarkParams params) {
    if (params != null) {
      require(modeOf(params), "-bm thrpt -t 1 -opi %s -bs 1".formatted(operations));
    }
  }

  /** For a method whose work can be done only once in a trial. */
  static void requireOneShot(BenchmarkParams params) {
    if (params != null) {
      String iterations =
          " -wi %s -i %s"
              .formatted(params.getWarmup().getCount(), params.getMeasurement().getCount());
      require(modeOf(params) + iterations, "-bm ss -t 1 -opi 1 -bs 1 -wi 0 -i 1");
    }
  }

  private static String modeOf(BenchmarkParams params) {
    return "-bm %s -t %s -opi %s -bs %s"
        .formatted(
            params.getMode().shortLabel(),
            params.getThreads(),
            params.getOpsPerInvocation(),
            params.getMeasurement().getBatchSize());
  }

  private static void require(String given, String needed) {
    if (!given.equals(needed)) {
      throw new IllegalArgumentException(
          "options=%s would give a wrong score here; use %s, and repeat with -f. For latencies, sample LogBenchmark.commit or StoreBenchmark.put"
              .formatted(given, needed));
    }
  }
}
