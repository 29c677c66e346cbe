package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.ByteBuffer;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.junit.jupiter.api.Test;

class NumberedCheckTest {
  private static final RecordScript SCRIPT = RecordScript.ofNumbered(7, 32, 300);

  private static ByteBuffer record(long number, long after) {
    return new NumberedRecord(number, after).encode(SCRIPT, 0);
  }

  private static RecoveryFinding replayed(RecordScript script, ByteBuffer... records) {
    return RecoveryFinding.of(_ -> {
      NumberedCheck check = new NumberedCheck(script);
      for (int i = 0; i < records.length; i++) {
        check.visit(i + 1, records[i]);
      }
      return check.finding(0);
    });
  }

  @Test
  void shouldAllowAnotherOrderOnlyIfAppendsOverlapped() {
    assertEquals(RecoveryFinding.valid(2, 0), replayed(SCRIPT, record(2, 0), record(1, 0)));
    assertEquals(ContentFault.HOLE, replayed(SCRIPT, record(2, 1), record(1, 0)).fault());
  }

  @Test
  void shouldCountAnOvertakenRecordAsLostOnlyOnceItIsAcknowledged() {
    RecoveryFinding found = replayed(SCRIPT, record(1, 0), record(3, 1));
    AcknowledgedRecords acks = new AcknowledgedRecords(SCRIPT, 0);
    acks.acknowledged(3, 100);
    acks.acknowledged(2, 200);

    assertTrue(acks.verdict(found, 3, 199).isIntact());
    StateVerdict later = acks.verdict(found, 3, 200);
    assertEquals(1, later.loss().records());
    assertFalse(found.reaching(later.neededLsn(), () -> "lost").valid(), "a replay fails too");
  }

  @Test
  void shouldExcuseOnlyTheGapsThatARecoveryHasShown() {
    RecordScript resumed = SCRIPT.resumedAfter(replayed(SCRIPT, record(1, 0), record(3, 0)));

    assertTrue(replayed(resumed, record(1, 0), record(3, 0), resumed.record(4)).valid());
    assertEquals(ContentFault.HOLE, replayed(resumed, record(3, 0), resumed.record(4)).fault());
    assertEquals(
        1,
        new AcknowledgedRecords(resumed, 3)
            .verdict(replayed(resumed, record(3, 0)), 3, 0)
            .loss()
            .records());
  }

  @Test
  void shouldFindARepeatedOrRevivedRecord() {
    assertEquals(ContentFault.PHANTOM, replayed(SCRIPT, record(1, 0), record(1, 0)).fault());
    assertEquals(
        ContentFault.PHANTOM, replayed(SCRIPT.resumedAfter(1), record(1, 0), record(2, 1)).fault());
  }

  @Test
  void shouldFindAnyChangedOrMissingByte() {
    for (int at = 0; at < SCRIPT.recordBytes(1); at++) {
      ByteBuffer changed = record(1, 0).put(at, (byte) ~record(1, 0).get(at));
      assertEquals(ContentFault.WRONG_BYTES, replayed(SCRIPT, changed).fault(), "at=" + at);
      assertEquals(ContentFault.WRONG_BYTES, replayed(SCRIPT, record(1, 0).limit(at)).fault());
    }
  }

  @Test
  void shouldExcuseOnlyTheRecordsThatMayBeRemoved() {
    RecordScript keepsTwo = SCRIPT.withKeptRecords(2);
    assertEquals(
        RecoveryFinding.valid(9, 0), replayed(keepsTwo, record(3, 2), record(8, 7), record(9, 8)));
    assertEquals(ContentFault.HOLE, replayed(keepsTwo, record(7, 6), record(9, 8)).fault());
    assertEquals(ContentFault.HOLE, replayed(SCRIPT, record(8, 7), record(9, 8)).fault());
  }
}
