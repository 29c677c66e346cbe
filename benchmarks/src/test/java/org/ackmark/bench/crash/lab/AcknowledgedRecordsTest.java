package org.ackmark.bench.crash.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class AcknowledgedRecordsTest {
  private final RecordScript script = new RecordScript(7, 40);
  private final AcknowledgedRecords witness = new AcknowledgedRecords(script, 10);

  @Test
  void shouldMeasureWhatIsMissingFromTheOldestLostAcknowledgementOn() {
    witness.acknowledged(12, 1_000);
    witness.acknowledged(13, 1_500);
    witness.acknowledged(15, 4_000);

    Loss loss = witness.loss(12, 15, 9_000);

    long bytes = 0;
    for (long lsn = 13; lsn <= 15; lsn++) {
      bytes += script.record(lsn).remaining();
    }
    assertEquals(new Loss(3, bytes, 2_500, 7_500), loss);
    assertEquals(Loss.NONE, witness.loss(15, 15, 9_000));
    assertEquals(Loss.NONE, witness.loss(16, 15, 9_000), "more than was acknowledged may be there");
  }

  @Test
  void shouldKnowWhatWasAcknowledgedAtAnyTime() {
    witness.acknowledged(12, 1_000);
    witness.acknowledged(5_000, 2_000);
    witness.acknowledged(4_000, 3_000); // comes late, and says nothing new

    assertEquals(10, witness.ackedLsn(999));
    assertEquals(12, witness.ackedLsn(1_000));
    assertEquals(12, witness.ackedLsn(1_999));
    assertEquals(5_000, witness.ackedLsn(2_000));
    assertEquals(5_000, witness.ackedLsn());
  }
}
