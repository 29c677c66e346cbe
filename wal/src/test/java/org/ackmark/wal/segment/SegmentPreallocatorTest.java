package org.ackmark.wal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.commit.SegmentedLog;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.ackmark.wal.thread.Uninterrupted;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which logs get zeros in their next segment. */
@Timeout(60)
class SegmentPreallocatorTest {
  private static final long SEGMENT_BYTES = 32 << 20;

  /** Returns the bytes of zeros in the segment that is made in the background. */
  private static long zerosAfter(long lastFilledInNs) throws Exception {
    SimDisk disk = new SimDisk("next segment");
    AtomicLong writtenBytes = new AtomicLong();
    CountDownLatch named = new CountDownLatch(1);
    disk.hook(operation -> {
      if (operation.kind() == Operation.Kind.WRITE) {
        writtenBytes.addAndGet(operation.lengthBytes());
      } else if (operation.kind() == Operation.Kind.RENAME) {
        named.countDown();
      }
    });
    WalOptions options = WalOptions.of(Variant.GROUP).withSegmentBytes(SEGMENT_BYTES);
    try (SegmentPreallocator supply =
        new SegmentPreallocator(new SegmentFiles(disk, options, Long.BYTES))) {
      supply.prepare(new SegmentHeader(new UUID(1, 2), 1, 0, 1, 0, 1, Long.BYTES));
      supply.lastFilledIn(lastFilledInNs);
      named.await();
    }
    return writtenBytes.get() - SegmentHeader.BYTES;
  }

  @Test
  void shouldNotDelayAFastLogByZerosThatCannotKeepUp() throws Exception {
    assertTrue(zerosAfter(TimeUnit.MILLISECONDS.toNanos(100)) < SEGMENT_BYTES);
  }

  @Test
  void shouldNotLeaveThePagesOfReservedBlocksToCommits() throws Exception {
    SimDisk disk = new SimDisk("next segment");
    CountDownLatch readToItsEnd = new CountDownLatch(1);
    disk.hook(operation -> {
      if (operation.kind() == Operation.Kind.READ
          && operation.offset() + operation.lengthBytes() == SEGMENT_BYTES) {
        readToItsEnd.countDown();
      }
    });
    WalOptions options = WalOptions.of(Variant.GROUP).withSegmentBytes(SEGMENT_BYTES);
    try (SegmentPreallocator supply =
        new SegmentPreallocator(new SegmentFiles(disk, options, Long.BYTES))) {
      supply.prepare(new SegmentHeader(new UUID(1, 2), 1, 0, 1, 0, 1, Long.BYTES));
      supply.hurry();

      assertTrue(readToItsEnd.await(50, TimeUnit.SECONDS));
    }
  }

  /** The second half of the first segment has 16 steps. Only a mapped log must await the zeros. */
  @ParameterizedTest
  @CsvSource({"MMAP, true", "BUFFERED, false"})
  void shouldNotLetAMappedLogRunIntoAMissingSegment(Variant variant, boolean pauses)
      throws Exception {
    SimDisk disk = new SimDisk("next segment");
    Thread writer = Thread.currentThread();
    CountDownLatch written = new CountDownLatch(1);
    disk.hook(_ -> {
      if (Thread.currentThread().getName().equals("ackmark-segments")) {
        Uninterrupted.run(() -> written.await());
      }
    });
    try (Wal log = SegmentedLog.open(disk, WalOptions.of(variant).withSegmentBytes(8 << 20))) {
      long before = waits(writer);
      try {
        for (int i = 0; i < 120; i++) {
          log.commit(log.append(ByteBuffer.allocate(64 << 10)));
        }
        assertEquals(pauses, waits(writer) - before >= 10);
      } finally {
        written.countDown();
      }
    }
  }

  private static long waits(Thread thread) {
    return ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId()).getWaitedCount();
  }

  @Test
  void shouldFillTheWholeSegmentOfASlowLog() throws Exception {
    assertEquals(SEGMENT_BYTES, zerosAfter(TimeUnit.SECONDS.toNanos(10)));
  }
}
