package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.ackmark.wal.Harness.Trace;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The first write to a part of a page makes the kernel read it, unless the page is cached. */
class WholePagesTest {
  private static final int PAGE_BYTES = 4096;
  private static final int[] RECORD_BYTES = {100, 1000, 4056, 3000, 300_000, 5, 9000, 140_000, 700};

  private final long seed = Seeds.of(WholePagesTest.class);
  private final SimDisk disk = new SimDisk("sim");

  @ParameterizedTest
  @EnumSource(names = {"BUFFERED", "SYNC", "DSYNC", "GROUP", "ASYNC"})
  void shouldNotMakeACommitWaitForAReadOfItsPage(Variant variant) throws Exception {
    assertEquals(0, pagesBegunInPart(Harness.lazy(variant)));
  }

  @Test
  void shouldNotExtendAFileThatGrowsWithEachWrite() throws Exception {
    WalOptions options = Harness.lazy(Variant.GROUP).withPreallocation(Preallocation.APPEND, 0);
    assertTrue(pagesBegunInPart(options) > 0);
  }

  @Test
  void shouldReadASpareBeforeItIsMappedAndOutliveAFailureOfThatRead() throws Exception {
    WalOptions options =
        Harness.lazy(Variant.MMAP_GROUP).withPreallocation(Preallocation.PREPARED, 4);
    AtomicInteger reads = new AtomicInteger();
    try (Wal wal = Wal.open(disk, options)) {
      disk.hook(operation -> {
        if (operation.kind() == Operation.Kind.READ) {
          reads.incrementAndGet();
          throw new IOException("planned: Input/output error");
        }
      });
      for (int segment = 0; segment < 2; segment++) {
        wal.commit(Harness.append(wal, seed, 1, Harness.SEGMENT_BYTES * 2 / 3));
      }
      Harness.await("no spare is read", () -> reads.get() > 0);
      wal.commit(Harness.append(wal, seed, 3, Harness.SEGMENT_BYTES * 2 / 3));
      assertEquals(5, wal.durableLsn());
    }
  }

  private int pagesBegunInPart(WalOptions given) throws Exception {
    WalOptions options = given.withSegmentBytes(512 << 10).withBufferBytes(2 << 20);
    Map<Long, byte[]> expected = new TreeMap<>();
    List<Operation> operations;
    try (Wal wal = Wal.open(disk, options)) {
      Trace trace = Trace.of(disk);
      for (int i = 0; i < 4 * RECORD_BYTES.length; i++) {
        byte[] record = Harness.bytes(seed, i, RECORD_BYTES[i % RECORD_BYTES.length]);
        long lsn = wal.append(ByteBuffer.wrap(record));
        expected.put(lsn, record);
        wal.commit(lsn);
      }
      operations = List.copyOf(trace.all());
    }
    try (Wal again = Wal.open(disk, options)) {
      Harness.requireSame(expected, Harness.replay(again, 1));
    }
    Set<String> written = new HashSet<>();
    int inPart = 0;
    for (Operation write : operations) {
      long end = write.offset() + write.lengthBytes();
      if (write.kind() == Operation.Kind.WRITE && write.name().startsWith("segment-")) {
        assertTrue(end <= options.segmentBytes(), "the file grew to bytes=" + end);
        boolean first = written.add(write.name() + " " + (end - 1) / PAGE_BYTES);
        inPart += first && end % PAGE_BYTES != 0 ? 1 : 0;
      }
    }
    assertTrue(written.size() > 10, "vacuous: pages=" + written.size());
    return inPart;
  }
}
