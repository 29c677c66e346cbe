package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.ackmark.bench.crash.lab.ContentFault;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.junit.jupiter.api.Test;

class AcknowledgementTimesTest {
  private static final long MS = 1_000_000;

  @Test
  void shouldNotBlameALogForCallersWhoLearntLate() {
    AcknowledgementTimes lives = new AcknowledgementTimes(new RecordScript(1, Long.BYTES), 0, true);
    lives.found(new RecoveryFinding(0, ContentFault.NONE, "", 0));
    long startNs = System.nanoTime();
    lives.acknowledged(1, startNs);
    lives.acknowledged(2, startNs + 25 * MS);

    assertEquals(25 * MS, lives.loss(0, startNs + 30 * MS).windowNs());
    lives.learntLate(9 * MS);
    assertEquals(16 * MS, lives.loss(0, startNs + 30 * MS).windowNs());
    assertEquals(2, lives.loss(0, startNs + 30 * MS).records());
  }

  /** A process acknowledges 2 records and is killed; the next finds 5 in the page cache. */
  private static AcknowledgementTimes killed(boolean keepsShown) {
    AcknowledgementTimes lives =
        new AcknowledgementTimes(new RecordScript(1, Long.BYTES), 0, keepsShown);
    lives.found(new RecoveryFinding(0, ContentFault.NONE, "", 0));
    lives.acknowledged(2, System.nanoTime());
    lives.found(new RecoveryFinding(5, ContentFault.NONE, "", 0));
    return lives;
  }

  @Test
  void shouldNotBlameAForeignLogForRecordsThatItNeverAcknowledged() {
    AcknowledgementTimes foreign = killed(false);
    long nowNs = System.nanoTime();
    assertEquals(0, foreign.servedLsn(nowNs));
    assertEquals(0, foreign.loss(2, nowNs).records());
    assertEquals(1, foreign.loss(1, nowNs).records());
    foreign.acknowledged(6, nowNs + MS);
    assertEquals(4, foreign.loss(2, nowNs + MS).records());
  }

  @Test
  void shouldHoldOurLogsToWhatARecoveryHasShown() {
    assertEquals(5, killed(true).servedLsn(System.nanoTime()));
  }
}
