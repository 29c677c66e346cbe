package org.ackmark.wal.segment;

import static org.ackmark.wal.segment.Records.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import org.ackmark.wal.Level;
import org.ackmark.wal.Preallocation;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.commit.SegmentedLog;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.ForwardingDisk;
import org.ackmark.wal.io.LogFile;
import org.ackmark.wal.io.NoSpaceException;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A log that is opened again and again, for a record or none: that costs nothing that stays. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ShortIncarnationsIT {
  private static final int INCARNATIONS = 100;
  private static final int SEGMENT_BYTES = 1 << 16;

  /** How an incarnation ends. */
  private enum End {
    CLOSED,
    KILLED,
    ALTERNATELY;

    boolean kills(int incarnation) {
      return this == KILLED || this == ALTERNATELY && incarnation % 2 == 0;
    }
  }

  private static WalOptions options(Variant variant, Preallocation preallocation) {
    return Small.options(variant)
        .withSegmentBytes(SEGMENT_BYTES)
        .withPreallocation(preallocation, 2);
  }

  @ParameterizedTest
  @EnumSource(names = {"SYNC", "GROUP_DIRECT", "MMAP_GROUP", "BUFFERED"})
  void shouldStayBelowThreeSegmentsAfterAHundredIncarnations(Variant variant) throws Exception {
    for (Preallocation preallocation : List.of(Preallocation.RECYCLED, Preallocation.ZERO_FILLED)) {
      for (End end : End.values()) {
        SimDisk disk = new SimDisk(variant + " " + preallocation + " " + end);
        for (int incarnation = 1; incarnation <= INCARNATIONS; incarnation++) {
          disk = runIncarnation(disk, options(variant, preallocation), end.kills(incarnation));
          long bytes = bytes(disk);
          assertTrue(
              bytes < 3 * SEGMENT_BYTES, disk + " incarnation=" + incarnation + " bytes=" + bytes);
        }
        assertEquals(run(1, INCARNATIONS, 'a'), Small.reread(disk));
      }
    }
  }

  /** Appends a record; what is found after that incarnation. */
  private static SimDisk runIncarnation(SimDisk disk, WalOptions options, boolean killed)
      throws Exception {
    SimDisk found;
    try (SegmentedLog log = SegmentedLog.open(disk, options)) {
      log.await(Records.append(log, 'a', 100), Level.SYNCED);
      found = disk.crash(CrashClass.PROCESS, 0);
    }
    return killed ? found : disk;
  }

  private static long bytes(SimDisk disk) throws IOException {
    long sum = 0;
    for (String name : disk.list()) {
      sum += disk.contents(name).length;
    }
    return sum;
  }

  /** A log that is closed at once has not prepared its next segment, which an opening reuses. */
  @Test
  void shouldOpenOnAFullDiskHoweverSoonTheLogWasClosed() throws Exception {
    SimDisk disk = new SimDisk("closed soon");
    Disk slow =
        new ForwardingDisk(disk) {
          @Override
          public LogFile create(String name, FileMethod method) throws IOException {
            if (Thread.currentThread().getName().equals("ackmark-segments")) {
              throw new NoSpaceException("not yet");
            }
            return super.create(name, method);
          }
        };
    WalOptions options = options(Variant.SYNC, Preallocation.RECYCLED);
    try (SegmentedLog log = SegmentedLog.open(slow, options)) {
      log.commit(Records.append(log, 'a', 100));
    }
    disk.faults().capacity(0);
    try (SegmentedLog log = SegmentedLog.open(disk, options)) {
      log.commit(Records.append(log, 'a', 100));
    }
    disk.faults().capacity(Long.MAX_VALUE);
    assertEquals(run(1, 2, 'a'), Small.reread(disk));
  }

  /** The file for the new segment is there already: nothing is filled with zeros. */
  @Test
  void shouldWriteLittleToOpenALogOnceMore() throws Exception {
    SimDisk disk = new SimDisk("once more");
    WalOptions options = options(Variant.SYNC, Preallocation.RECYCLED);
    for (int incarnation = 1; incarnation <= INCARNATIONS; incarnation++) {
      long before = disk.counts().of(Operation.Kind.WRITE).bytes();
      try (SegmentedLog log = SegmentedLog.open(disk, options)) {
        log.commit(Records.append(log, 'a', 100));
        while (Raw.segments(disk).size() < 2) {
          Thread.sleep(1); // the log's background makes the next one; the time limit ends this
        }
      }
      long written = disk.counts().of(Operation.Kind.WRITE).bytes() - before;
      assertTrue(
          incarnation == 1 || written < SEGMENT_BYTES / 2,
          "incarnation=" + incarnation + " bytes=" + written);
    }
  }
}
