package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.ackmark.bench.crash.lab.StateVerdict.LostRecords;
import org.junit.jupiter.api.Test;

class AcknowledgedRecordsTest {
  private final RecordScript script = new RecordScript(7, 40);
  private final AcknowledgedRecords acks = new AcknowledgedRecords(script, 10);

  @Test
  void shouldMeasureWhatIsMissingFromTheOldestLostAcknowledgementOn() {
    acks.acknowledged(12, 1_000);
    acks.acknowledged(13, 1_500);
    acks.acknowledged(15, 4_000);

    LostRecords loss = acks.verdict(RecoveryFinding.valid(12, 0), 15, 9_000).loss();

    long bytes = 0;
    for (long lsn = 13; lsn <= 15; lsn++) {
      bytes += script.record(lsn).remaining();
    }
    assertEquals(new LostRecords(3, bytes, 2_500, 7_500), loss);
    assertEquals(LostRecords.NONE, acks.verdict(RecoveryFinding.valid(15, 0), 15, 9_000).loss());
    assertEquals(
        LostRecords.NONE,
        acks.verdict(RecoveryFinding.valid(16, 0), 15, 9_000).loss(),
        "more than was acknowledged may be there");
  }

  @Test
  void shouldKnowWhatWasAcknowledgedAtAnyTime() {
    acks.acknowledged(12, 1_000);
    acks.acknowledged(5_000, 2_000);
    acks.acknowledged(4_000, 3_000); // arrives late, and changes nothing

    assertEquals(10, acks.ackedLsn(999));
    assertEquals(12, acks.ackedLsn(1_000));
    assertEquals(12, acks.ackedLsn(1_999));
    assertEquals(5_000, acks.ackedLsn(2_000));
    assertEquals(5_000, acks.ackedLsn());
  }
}
