package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.wal.Variant;
import org.ackmark.wal.Wal;
import org.ackmark.wal.WalOptions;
import org.ackmark.wal.sim.SimDisk;
import org.junit.jupiter.api.Test;

/** Each kind of wrong content is detected and classified. */
class InspectionTest {
  private static final WalOptions OPTIONS = WalOptions.of(Variant.SYNC).withSegmentBytes(1 << 16);
  private static final RecordScript SCRIPT = new RecordScript(20261217, 40);

  @Test
  void shouldFindTheLastRecordOfAValidLog() throws Exception {
    assertEquals(new RecoveryFinding(20, ContentFault.NONE, "", 0), inspected(records(1, 20)));
    assertEquals(0, inspected(List.of()).lsn());
  }

  @Test
  void shouldDetectAMisplacedRecord() throws Exception {
    List<ByteBuffer> records = new java.util.ArrayList<>(records(1, 20));
    records.set(7, SCRIPT.record(3));

    RecoveryFinding found = inspected(records);

    assertEquals(ContentFault.PHANTOM, found.fault(), found.detail());
    assertTrue(
        found.detail().contains("lsn=8 contains the record written at lsn=3"), found.detail());
  }

  @Test
  void shouldDetectATruncatedRecordThatReturns() throws Exception {
    SimDisk disk = written(records(1, 20));

    RecoveryFinding found =
        ScriptedLog.inspect(() -> TestedLog.of(OPTIONS).open(disk), SCRIPT.resumedAfter(15));

    assertEquals(ContentFault.PHANTOM, found.fault(), found.detail());
    assertTrue(
        found.detail().contains("lsn=16 contains a record that had been removed by truncation"),
        found.detail());
  }

  @Test
  void shouldDetectWrongBytes() throws Exception {
    List<ByteBuffer> records = new java.util.ArrayList<>(records(1, 20));
    records.set(4, new RecordScript(1, 40).batch(5).toRecord());

    assertEquals(ContentFault.WRONG_BYTES, inspected(records).fault());
  }

  @Test
  void shouldReportALogThatDoesNotOpenAsRefused() throws Exception {
    SimDisk disk = written(records(1, 20));
    disk.corrupt("segment-000000000001", 10, 0);

    RecoveryFinding found = ScriptedLog.inspect(() -> TestedLog.of(OPTIONS).open(disk), SCRIPT);

    assertEquals(ContentFault.REFUSED, found.fault(), found.detail());
  }

  private static List<ByteBuffer> records(long from, long to) {
    return java.util.stream.LongStream.rangeClosed(from, to).mapToObj(SCRIPT::record).toList();
  }

  private static RecoveryFinding inspected(List<ByteBuffer> records) throws Exception {
    SimDisk disk = written(records);
    RecoveryFinding found = ScriptedLog.inspect(() -> TestedLog.of(OPTIONS).open(disk), SCRIPT);
    return new RecoveryFinding(found.lsn(), found.fault(), found.detail(), 0);
  }

  private static SimDisk written(List<ByteBuffer> records)
      throws IOException, InterruptedException {
    SimDisk disk = new SimDisk("inspected");
    try (Wal log = Wal.open(disk, OPTIONS)) {
      for (ByteBuffer record : records) {
        log.commit(log.append(record));
      }
    }
    return disk;
  }
}
