package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The memory for reading grows with the readers, not with the reads. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReadMemoryTest {
  private static final int READS = 20;
  private static final int READERS = 8;

  /** Every buffer that was read into, by address; kept, so that no collection interferes. */
  private final Map<Long, MemorySegment> targets = new ConcurrentHashMap<>();

  private final Disk disk =
      new ForwardingDisk(new SimDisk("sim")) {
        @Override
        protected LogFile wrap(LogFile file, String name, FileMethod method) {
          return new ForwardingFile(file) {
            @Override
            public long read(MemorySegment target, long to, long bytes, long at)
                throws IOException {
              targets.put(target.address(), target);
              return super.read(target, to, bytes, at);
            }
          };
        }
      };

  private Wal open(Variant variant, int records, int bytes) throws Exception {
    WalOptions options =
        Harness.small(variant).withSegmentBytes(4 << 20).withPreallocation(Preallocation.SPARSE, 0);
    Wal log = Wal.open(disk, options);
    for (int i = 0; i < records; i++) {
      log.append(ByteBuffer.allocate(bytes + i).putLong(0, i + 1));
    }
    log.commit(records);
    targets.clear();
    return log;
  }

  private void assertReadsTookAtMost(long bytes) {
    long taken = targets.values().stream().mapToLong(MemorySegment::byteSize).sum();
    assertTrue(taken <= bytes, "taken=" + taken);
  }

  /** Each read runs in the visitor of the one before, so they overlap without threads. */
  private static void readNested(Wal log, long lsn) throws IOException {
    if (lsn > 0) {
      log.replay(
          lsn,
          lsn,
          (_, record) -> {
            readNested(log, lsn - 1);
            assertEquals(lsn, record.getLong(record.position()));
            record.order(ByteOrder.LITTLE_ENDIAN); // must not affect the next reader
          });
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "GROUP_DIRECT", "MMAP"})
  void shouldNotAllocateForEachOverlappingRead(Variant variant) throws Exception {
    try (Wal log = open(variant, READERS, 100)) {
      for (int i = 0; i < READS; i++) {
        readNested(log, READERS);
      }
      assertReadsTookAtMost(READERS * (32 << 10));
    }
  }

  @Test
  void shouldNotAllocateForEachReadThatFails() throws Exception {
    RecordVisitor failing =
        (_, _) -> {
          throw new IOException("enough");
        };
    try (Wal log = open(Variant.GROUP, 1, 100)) {
      for (int i = 0; i < READS; i++) {
        assertThrows(IOException.class, () -> log.replay(1, failing));
        assertThrows(IOException.class, () -> log.follow(1, Level.SYNCED, failing));
      }
      assertReadsTookAtMost(32 << 10);
    }
  }

  @Test
  void shouldNotAllocateForEachLongReplay() throws Exception {
    try (Wal log = open(Variant.GROUP, 200, 16 << 10)) {
      for (int i = 0; i < READS; i++) {
        log.replay(1, (lsn, record) -> assertEquals(lsn, record.getLong(record.position())));
      }
      assertReadsTookAtMost(3 << 20);
    }
  }

  @Test
  void shouldNotAllocateForEachLargeRecord() throws Exception {
    try (Wal log = open(Variant.GROUP, 3, 1 << 20)) {
      for (int i = 0; i < READS; i++) {
        log.replay(1, (lsn, record) -> assertEquals(lsn, record.getLong(record.position())));
      }
      assertReadsTookAtMost(2 << 20);
    }
  }

  @Test
  void shouldNotKeepBuffersOnceItIsClosed() throws Exception {
    Wal log = open(Variant.GROUP, 1, 100);
    log.replay(1, (_, _) -> {});
    WeakReference<MemorySegment> buffer = new WeakReference<>(targets.values().iterator().next());
    log.close();
    targets.clear();

    Harness.await(
        "the buffer is freed",
        () -> {
          System.gc();
          return buffer.refersTo(null);
        });
    assertEquals(1, log.appendedLsn());
  }
}
