package org.ackmark.wal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.ackmark.wal.Harness.Background;
import org.ackmark.wal.Harness.Hold;
import org.ackmark.wal.Harness.Home;
import org.ackmark.wal.Harness.Trace;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.Operation.Kind;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each variant, and each setting of buffer and segments, must show in what the kernel is asked for.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class KnobIT {
  private static final int ENTRY_BYTES = 40 + 1000;

  private final long seed = Seeds.of(KnobIT.class);
  private final SimDisk disk = new SimDisk("sim");
  private Wal wal;

  static Stream<Variant> withFile() {
    return Harness.withFile();
  }

  @AfterEach
  void close() throws Exception {
    disk.hook(_ -> {});
    if (wal != null) {
      Harness.close(wal);
    }
  }

  private void commitOneByOne(int count) throws Exception {
    for (int i = 0; i < count; i++) {
      wal.commit(Harness.append(wal, seed, 1, 1000));
    }
  }

  @ParameterizedTest
  @MethodSource("withFile")
  void shouldAskForWhatTheVariantSays(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(variant));
    Trace trace = Trace.of(disk);
    commitOneByOne(10);

    int syncs = variant.level() == Level.SYNCED && !variant.fileMethod().syncsOnWrite() ? 10 : 0;
    assertEquals(10, trace.count(Kind.WRITE));
    assertEquals(syncs, trace.count(Kind.SYNC));
    trace.all().forEach(op -> assertEquals(variant.fileMethod(), op.method()));
    assertEquals(10, wal.counters().appends());
    assertEquals(10, wal.counters().writes());
    assertEquals(variant.fileMethod().syncsOnWrite() ? 10 : syncs, wal.counters().syncs());
    List<Operation> writes = trace.of(Kind.WRITE); // without the zeros that the next one overwrites
    long bytes =
        writes.getLast().offset() + writes.getLast().lengthBytes() - writes.getFirst().offset();
    assertEquals(bytes, wal.counters().writtenBytes());
    assertEquals(10L * (variant.fileMethod().direct() ? 4096 : ENTRY_BYTES), bytes);
    long blocks = trace.of(Kind.WRITE).stream().map(op -> op.offset() / 4096).distinct().count();
    assertEquals(variant.fileMethod().direct() ? 10 : 3, blocks);
    if (variant.fileMethod() == FileMethod.MAPPED) {
      trace.of(Kind.SYNC).forEach(op -> assertTrue(op.lengthBytes() <= 2 * 4096, op.toString()));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SYNC", "SYNC_FULL", "DSYNC", "DIRECT", "MMAP_SYNC"})
  void shouldLetNobodyRideAlongWhenEachCommitSyncs(Variant variant) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(variant));
    Hold hold = Hold.of(Kind.WRITE);
    Trace trace = Trace.of(disk, hold);
    List<Background<Void>> commits = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      commits.add(Background.commit(wal, Harness.append(wal, seed, 1, 1000)));
      commits.getLast().awaitBlocked();
    }
    hold.release();
    Background.joinAll(commits);

    assertEquals(8, trace.count(variant.fileMethod().syncsOnWrite() ? Kind.WRITE : Kind.SYNC));
  }

  @Test
  void shouldWriteWhenTheBufferIsFullAndNotBefore() throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(Variant.GROUP).withBufferBytes(32 << 10));
    Harness.append(wal, seed, 20, 1000);
    assertEquals(0, wal.counters().writes());
    Harness.append(wal, seed, 60, 1000);
    assertTrue(wal.writtenLsn() > 40, () -> "writtenLsn=" + wal.writtenLsn());
  }

  @Test
  void shouldMarkAnIdleLogOnceWithoutASync() throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(Variant.SYNC).withIdleMarkNs(20_000_000));
    Trace trace = Trace.of(disk);
    commitOneByOne(1);
    Harness.await("a mark", () -> trace.count(Kind.WRITE) == 2);
    Thread.sleep(100);

    assertEquals(2, trace.count(Kind.WRITE));
    assertEquals(40, trace.of(Kind.WRITE).getLast().lengthBytes());
    assertEquals(1, trace.count(Kind.SYNC));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "PREPARED") // see PreparedSparesTest
  void shouldPrepareSegmentsAsConfigured(Preallocation preallocation) throws Exception {
    int size = 32 << 10;
    wal =
        QuietLog.open(
            disk,
            Harness.lazy(Variant.SYNC).withSegmentBytes(size).withPreallocation(preallocation, 2));
    long prepared = disk.counts().of(Kind.WRITE).bytes();
    assertEquals(
        preallocation == Preallocation.SPARSE ? 2 : 0, disk.counts().of(Kind.RESIZE).operations());
    TreeSet<Integer> sizes = new TreeSet<>();
    for (int i = 0; i < 10; i++) {
      commitOneByOne(1);
      sizes.add(disk.contents(QuietLog.segmentNames(disk).getFirst()).length);
    }
    boolean zeroFilled =
        preallocation == Preallocation.ZERO_FILLED || preallocation == Preallocation.RECYCLED;
    assertEquals(2L * (4096 + (zeroFilled ? size : 0)), prepared);
    assertEquals(preallocation == Preallocation.APPEND ? 10 : 1, sizes.size());
    assertEquals(
        preallocation == Preallocation.APPEND ? 4096 + 10 * ENTRY_BYTES : size, sizes.last());

    long zeros = zerosWrittenWhileTruncating(size);
    boolean fresh = preallocation == Preallocation.ZERO_FILLED;
    assertTrue(fresh ? zeros >= 4L * size : zeros <= 2L * size, () -> "zeros=" + zeros);
  }

  /** How much is written to files in preparation, headers aside, over five more segments. */
  private long zerosWrittenWhileTruncating(int segmentBytes) throws Exception {
    AtomicReference<Long> zeros = new AtomicReference<>(0L);
    disk.hook(op -> {
      if (op.kind() == Kind.WRITE && op.name().startsWith("new-")) {
        zeros.accumulateAndGet(op.lengthBytes() == 4096 ? 0 : op.lengthBytes(), Long::sum);
      }
    });
    long rolls = wal.counters().rolls();
    while (wal.counters().rolls() < rolls + 5) {
      commitOneByOne(segmentBytes / ENTRY_BYTES / 2);
      wal.truncateBefore(wal.durableLsn());
      Harness.await("the next segment", () -> lastSegment() == wal.counters().rolls() + 2);
    }
    return zeros.get();
  }

  private long lastSegment() {
    return SegmentName.segmentNumber(QuietLog.segmentNames(disk).getLast()).orElseThrow();
  }

  @ParameterizedTest
  @EnumSource(names = {"MMAP", "MMAP_SYNC", "MMAP_GROUP", "MMAP_ASYNC"})
  void shouldRefuseToMapFilesThatWouldHaveToGrow(Variant variant) throws Exception {
    WalOptions options = Harness.lazy(variant).withPreallocation(Preallocation.APPEND, 0);

    assertThrows(IllegalArgumentException.class, () -> Wal.open(disk, options));
    assertEquals(List.of(), disk.list());
  }

  @ParameterizedTest
  @ValueSource(longs = {8 << 10, 64 << 10, 1 << 20})
  void shouldRollAtTheSizeOfASegment(long segmentBytes) throws Exception {
    wal = QuietLog.open(disk, Harness.lazy(Variant.GROUP).withSegmentBytes(segmentBytes));
    commitOneByOne(300);

    long perSegment = (segmentBytes - 4096) / ENTRY_BYTES;
    assertEquals((300 - 1) / perSegment, wal.counters().rolls());
    assertEquals(segmentBytes, disk.contents(QuietLog.segmentNames(disk).getFirst()).length);
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "MMAP_GROUP", "DIRECT"})
  void shouldCarryTheLargestRecord(Variant variant, @TempDir Path directory) throws Exception {
    Disk real = Home.POSIX.disk(directory, variant);
    byte[] largest = Harness.bytes(seed, 1, WalOptions.maxRecordBytes());
    wal = Wal.open(real, Harness.small(variant));
    wal.append(Harness.record(seed, 0, 10));
    wal.append(ByteBuffer.wrap(largest));
    wal.commit(wal.append(Harness.record(seed, 2, 10)));
    Harness.close(wal);
    wal = Wal.open(real, Harness.small(variant));

    assertArrayEquals(largest, Harness.replay(wal, 1).get(2L));
    assertEquals(3, wal.durableLsn());
  }
}
