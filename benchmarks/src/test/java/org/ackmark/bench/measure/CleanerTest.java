package org.ackmark.bench.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.ackmark.bench.subject.LogSpec;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class CleanerTest {
  private static final long HOUR_NS = 3_600_000_000_000L;

  @Test
  @Timeout(60)
  void shouldNotKeepSyncingALogWithALongInterval() throws Exception {
    WalOptions options =
        WalOptions.of(Variant.ASYNC)
            .withSegmentBytes(16 << 10)
            .withInterval(HOUR_NS / 2, HOUR_NS, 1 << 30);
    try (Wal log = Wal.open(new SimDisk("disk"), options)) {
      CleanedLog cleaned = new CleanedLog.Bare(log);
      fillSegments(log);
      cleaned.sync(log.appendedLsn()); // as at the end of an interval
      fillSegments(log);
      try (Cleaner _ =
          new Cleaner(
              cleaned,
              new WriteBack(cleaned, Optional.empty()),
              LogSpec.of(options),
              1024,
              new WriterGroup(1024, false))) {
        while (log.firstLsn() == 1 || log.durableLsn() < log.appendedLsn()) {
          Thread.sleep(1);
        }
        long durableLsn = log.durableLsn();

        fillSegments(log);
        Thread.sleep(100);

        assertEquals(durableLsn, log.durableLsn());
      }
    }
  }

  private static void fillSegments(Wal log) throws IOException, InterruptedException {
    for (int i = 0; i < 50; i++) {
      log.commit(log.append(ByteBuffer.allocate(1024)));
    }
  }
}
