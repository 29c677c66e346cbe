package org.ackmark.wal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import org.ackmark.wal.Level;
import org.ackmark.wal.Variant;
import org.ackmark.wal.commit.SegmentedLog;
import org.ackmark.wal.format.EntryHeader;
import org.ackmark.wal.sim.CrashClass;
import org.ackmark.wal.sim.Operation;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A failed sync leaves marks in the page cache only, as it does with records. */
@Timeout(60)
class LostMarkTest {
  private static final long IDLE_MARK_NS = 1_000_000;

  private final SimDisk disk = new SimDisk("sim");

  @ParameterizedTest
  @EnumSource(names = {"SYNC", "GROUP", "MMAP_SYNC"})
  void shouldNotLoseTheRecordsBehindAMarkWhoseSyncFailed(Variant variant) throws Exception {
    SegmentedLog failed =
        SegmentedLog.open(disk, Small.options(variant).withIdleMarkNs(IDLE_MARK_NS));
    Raw.awaitSegment(disk, 2); // its sync would meet the fault instead
    endASectorWithAnIdleMark(failed);
    Records.append(failed, 'a', Records.KIB, 2);
    disk.faults().fail(Operation.Kind.SYNC, 1);
    failed.await(3, Level.WRITTEN);
    assertThrows(IOException.class, () -> failed.commit(3));
    assertThrows(IOException.class, failed::close);

    try (SegmentedLog log = Small.open(disk, variant)) {
      assertEquals("1-3a", Records.read(log), "the page cache shows them");
      assertEquals("1-3a", Small.reread(disk.crashLosingAll(CrashClass.POWER)));
    }
  }

  private static void endASectorWithAnIdleMark(SegmentedLog log) throws Exception {
    log.commit(Records.append(log, 'a', Records.KIB - EntryHeader.BYTES));
    while (log.counters().writes() < 2) {
      Thread.sleep(1);
    }
  }
}
