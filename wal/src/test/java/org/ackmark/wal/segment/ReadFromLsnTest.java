package org.ackmark.wal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.commit.SegmentedLog;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

/**
 * A replica that catches up reads batch after batch: each costs what it holds, wherever it lies.
 */
class ReadFromLsnTest {
  private static final int SEGMENT_BYTES = 16 << 20;
  private static final int RECORDS = 900;
  private static final int RECORD_BYTES = 16 << 10;
  private static final int BATCH = 8;

  /** A header, what stands before the record in vain, and a window or two that end behind it. */
  private static final long MAX_BYTES = 4 * Segment.NOTED_EVERY_BYTES;

  private static final WalOptions OPTIONS =
      Small.unfilled(Variant.BUFFERED).withSegmentBytes(SEGMENT_BYTES).withBufferBytes(1 << 20);

  private static final class Enough extends IOException {
    private static final long serialVersionUID = 1L;
  }

  @Test
  void shouldReadNoMoreThanABatchNeedsWhereverItLies() throws Exception {
    SimDisk disk = new SimDisk("batches");
    try (SegmentedLog log = SegmentedLog.open(disk, OPTIONS)) {
      Records.append(log, 'a', RECORD_BYTES, RECORDS);
      log.await(RECORDS, Level.SYNCED);
      assertCheapEverywhere(disk, log, RECORDS);
      log.truncateBefore(300);
      log.truncateAfter(700);
      Records.append(log, 'b', RECORD_BYTES, 400); // over a roll
      log.await(1100, Level.SYNCED);
      assertCheapEverywhere(disk, log, 1100);
    }
    try (SegmentedLog log = SegmentedLog.open(disk, OPTIONS)) {
      assertCheapEverywhere(disk, log, 1100);
    }
  }

  private static void assertCheapEverywhere(SimDisk disk, SegmentedLog log, long last)
      throws IOException {
    for (long from = log.firstLsn(); from + BATCH <= last; from += 50) {
      long before = disk.counts().of(Operation.Kind.READ).bytes();
      long end = from + BATCH;
      long[] next = {from};
      assertThrows(
          Enough.class,
          () ->
              log.replay(
                  next[0],
                  (lsn, record) -> {
                    assertEquals(next[0]++, lsn);
                    Records.generation(lsn, record);
                    if (lsn == end) {
                      throw new Enough();
                    }
                  }));
      long bytes = disk.counts().of(Operation.Kind.READ).bytes() - before;
      assertTrue(bytes <= MAX_BYTES, "from=" + from + " bytes=" + bytes);
    }
  }
}
