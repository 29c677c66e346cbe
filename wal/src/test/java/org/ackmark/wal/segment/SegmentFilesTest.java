package org.ackmark.wal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.SegmentHeader;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.ForwardingFile;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How the file of the next segment gets its blocks. */
class SegmentFilesTest {
  private static final long STEP_BYTES = 256 << 10;
  private static final long SEGMENT_BYTES = 4 * STEP_BYTES;

  private final SimDisk disk = new SimDisk("next segment");
  private final SegmentFiles files = files(Variant.GROUP);
  private final List<Operation> operations = new ArrayList<>();

  private SegmentFiles files(Variant variant) {
    return new SegmentFiles(
        disk, WalOptions.of(variant).withSegmentBytes(SEGMENT_BYTES), Long.BYTES);
  }

  private static SegmentHeader header(long number) {
    return new SegmentHeader(new UUID(1, 2), number, number - 1, 1, 0, 1, Long.BYTES);
  }

  private long writtenBytes() {
    return operations.stream()
        .filter(operation -> operation.kind() == Operation.Kind.WRITE)
        .mapToLong(Operation::lengthBytes)
        .sum();
  }

  private long sizeBytes(String name) throws Exception {
    try (LogFile file = disk.open(name, FileMethod.FDATASYNC)) {
      return file.sizeBytes();
    }
  }

  /** A commit that comes meanwhile waits for all that is written and not synced. */
  @Test
  void shouldSyncZerosInSmallSteps() throws Exception {
    disk.hook(operations::add);

    int steps = 1;
    while (files.fill(header(1))) {
      steps++;
      assertEquals(Operation.Kind.SYNC, operations.getLast().kind());
    }
    Segment made = files.make(header(1), 0);

    assertEquals(4, steps);
    assertEquals(SEGMENT_BYTES + SegmentHeader.BYTES, writtenBytes(), "no zeros twice");
    assertEquals(SEGMENT_BYTES, sizeBytes(made.name()));
  }

  @Test
  void shouldNotWriteZerosWhileTheLogWaitsForTheSegment() throws Exception {
    assertTrue(files.fill(header(1)));
    disk.hook(operations::add);

    Segment made = files.makeAtOnce(header(1), 0);

    assertEquals(SegmentHeader.BYTES, writtenBytes());
    assertEquals(SEGMENT_BYTES, sizeBytes(made.name()));
  }

  /** Writes that are never synced to reserved blocks may be lost, and stores may find none. */
  @ParameterizedTest
  @EnumSource(names = {"DIRECT_UNSYNCED", "MMAP_GROUP"})
  void shouldReserveNothingWhereOnlyZerosAreSafe(Variant variant) throws Exception {
    disk.hook(operations::add);

    files(variant).makeAtOnce(header(1), 0);

    assertEquals(SEGMENT_BYTES + SegmentHeader.BYTES, writtenBytes());
  }

  @ParameterizedTest
  @EnumSource(names = {"GROUP", "DIRECT_UNSYNCED", "MMAP_GROUP"})
  void shouldNeitherWriteNorReserveWhatTheDeviceCanZero(Variant variant) throws Exception {
    WalOptions options = WalOptions.of(variant).withSegmentBytes(SEGMENT_BYTES);
    disk.hook(operations::add);

    Segment made = new SegmentFiles(zeroing(), options, Long.BYTES).makeAtOnce(header(1), 0);

    assertEquals(SegmentHeader.BYTES, writtenBytes());
    try (LogFile file = disk.crash(CrashClass.POWER, 1).open(made.name(), FileMethod.FDATASYNC)) {
      assertEquals(SEGMENT_BYTES, file.sizeBytes());
    }
  }

  /** Returns the disk as if its device could zero blocks. */
  private Disk zeroing() {
    return new ForwardingDisk(disk) {
      @Override
      public LogFile open(String name, FileMethod method) throws IOException {
        return new ForwardingFile(super.open(name, method)) {
          @Override
          public boolean extendWithDeviceZeros(long sizeBytes) throws IOException {
            resize(sizeBytes);
            return true;
          }

          @Override
          public void reserve(long sizeBytes) {
            throw new AssertionError("each sync would commit reserved blocks");
          }
        };
      }
    };
  }

  /** A list takes longer with each segment, and the type of a file system with each mount. */
  @Test
  void shouldNotLookAroundForEachSegment() throws Exception {
    List<String> asked = new ArrayList<>();
    Disk watched =
        new ForwardingDisk(disk) {
          @Override
          public List<String> list() throws IOException {
            asked.add("list");
            return super.list();
          }

          @Override
          public boolean copiesOnWrite() {
            asked.add("type");
            return false;
          }
        };
    WalOptions options = WalOptions.of(Variant.GROUP).withSegmentBytes(SEGMENT_BYTES);
    SegmentFiles growing = new SegmentFiles(watched, options, Long.BYTES);

    growing.fill(header(1));
    growing.make(header(1), 0);
    growing.makeAtOnce(header(2), 0);

    assertEquals(List.of("type"), asked);
  }

  @Test
  void shouldKeepNothingOfAnUnfinishedFileThatItDidNotBegin() throws Exception {
    try (LogFile left = disk.create(SegmentName.unfinished(1), FileMethod.FDATASYNC)) {
      left.resize(2 * SEGMENT_BYTES);
    }

    assertEquals(SEGMENT_BYTES, sizeBytes(files.make(header(1), 0).name()));
  }

  /** Reading a spare would take I/O, and direct writes pass the cache. */
  @Test
  void shouldAskForCachingOnlyWhereReservedBlocksWillNeedPages() throws Exception {
    assertTrue(files.extendAtOnce(header(1)));
    files.retire(files.make(header(1), 0));

    assertFalse(files.extendAtOnce(header(2)));
    assertFalse(files(Variant.GROUP_DIRECT).extendAtOnce(header(3)));
  }

  @Test
  void shouldStopAskingForCachingWhenTheLogOnlyGrows() throws Exception {
    assertEquals(
        List.of(true, true, true, true, false, false),
        cachingOfSixSegments(files),
        "two spares by default");
  }

  @ParameterizedTest
  @EnumSource(names = {"BUFFERED", "ASYNC"})
  void shouldNotLeaveNewPagesToCommitsThatWaitForNoSync(Variant variant) throws Exception {
    assertEquals(List.of(true, true, true, true, true, true), cachingOfSixSegments(files(variant)));
  }

  private static List<Boolean> cachingOfSixSegments(SegmentFiles growing) throws Exception {
    List<Boolean> asked = new ArrayList<>();
    for (int number = 1; number <= 6; number++) {
      asked.add(growing.extendAtOnce(header(number)));
      growing.make(header(number), 0);
    }
    return asked;
  }

  @Test
  void shouldGoOnWithTheFileThatWasBegunForAnotherNumber() throws Exception {
    assertTrue(files.fill(header(1)));
    disk.hook(operations::add);

    files.make(header(2), 0);

    assertEquals(SEGMENT_BYTES - STEP_BYTES + SegmentHeader.BYTES, writtenBytes());
    assertEquals(List.of(SegmentName.segment(2)), disk.list());
  }

  @Test
  void shouldFillNoFileWhileThereIsASpare() throws Exception {
    files.retire(files.make(header(1), 0));
    disk.hook(operations::add);

    assertFalse(files.fill(header(2)));

    assertEquals(0, writtenBytes());
  }

  @Test
  void shouldFreeTheBlocksOfAHalfFilledFileWhenTheDiskIsFull() throws Exception {
    assertTrue(files.fill(header(1)));
    disk.faults().capacity(STEP_BYTES + STEP_BYTES / 2);

    assertThrows(NoSpaceException.class, () -> files.fill(header(1)));

    assertEquals(List.of(), disk.list());
  }
}
