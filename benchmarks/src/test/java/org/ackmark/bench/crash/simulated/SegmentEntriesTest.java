package org.ackmark.bench.crash.simulated;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.ScriptedLog;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.format.SegmentName;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

class SegmentEntriesTest {
  private static final int RECORDS = 3;

  private final SimDisk disk = new SimDisk("sim");

  private void write() throws Exception {
    try (ScriptedLog log =
        SimulatedLab.small(TestedLog.of(WalOptions.of(Variant.GROUP))).open(disk)) {
      for (int i = 0; i < RECORDS; i++) {
        log.write(new RecordScript(1, 64), null);
      }
    }
  }

  @Test
  void shouldListTheRecordsInSegments() throws Exception {
    write();

    SegmentEntries entries = new SegmentEntries(disk);
    assertTrue(entries.hold(0, RECORDS));
    assertFalse(entries.hold(0, RECORDS + 1));
    assertEquals(RECORDS, entries.durableLsn());
  }

  /** A log may leave such a file. Its recovery must report that; the lab must not fail. */
  @Test
  void shouldIgnoreASegmentWithAWrongName() throws Exception {
    write();
    disk.rename(SegmentName.segment(1), SegmentName.segment(7));

    assertFalse(new SegmentEntries(disk).hold(0, 1));
  }
}
