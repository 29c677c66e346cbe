package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import org.ackmark.wal.Level;
import org.junit.jupiter.api.Test;

class CrashWorkloadTest {
  private static final int RECORDS = 1000;

  /**
   * Two callers want a callback, but there is one permit: the other waits while the log is
   * truncated.
   */
  @Test
  void shouldNotWaitForPermitsOfTruncatedRecords() throws Exception {
    CrashWorkload.Habits habits = new CrashWorkload.Habits(2, 1, 1, 0, 0, Duration.ZERO, true);
    RecordScript[] script = {new RecordScript(1, Long.BYTES)};
    CrashWorkload.Ledger ledger =
        new CrashWorkload.Ledger() {
          @Override
          public RecordScript script() {
            return script[0];
          }

          @Override
          public void acknowledged(RecordScript written, long lsn, Level level) {}

          @Override
          public void cut(long lsn) {
            script[0] = script[0].resumedAfter(lsn);
          }
        };
    try (CutLog log = new CutLog()) {
      new CrashWorkload(log, ledger, habits, new SplittableRandom(1)).write(RECORDS);

      assertTrue(log.cuts.get() > 0, "the log was never cut");
    }
  }

  /** A log that acknowledges its records a little later, unless they were truncated by then. */
  private static final class CutLog implements ScriptedLog {
    private static final int ACKNOWLEDGED_AFTER_US = 100;

    private final ScheduledExecutorService device = Executors.newSingleThreadScheduledExecutor();
    private final AtomicInteger cuts = new AtomicInteger();
    private long lastLsn;

    @Override
    public long lastLsn() {
      return lastLsn;
    }

    @Override
    public void write(RecordScript script, LongConsumer acknowledged) {
      long lsn = ++lastLsn;
      int epoch = cuts.get();
      if (acknowledged != null) {
        Runnable sync =
            () -> {
              if (cuts.get() == epoch) {
                acknowledged.accept(lsn);
              }
            };
        var _ = device.schedule(sync, ACKNOWLEDGED_AFTER_US, TimeUnit.MICROSECONDS);
      }
    }

    @Override
    public boolean cutAfter(long lsn) {
      cuts.incrementAndGet();
      lastLsn = lsn;
      return true;
    }

    @Override
    public void await(long lsn, Level level) {}

    @Override
    public long durableLsn() {
      return 0;
    }

    @Override
    public void snapshot() {}

    @Override
    public void compare(RecordScript script) {}

    @Override
    public void close() {
      device.shutdownNow();
    }
  }
}
