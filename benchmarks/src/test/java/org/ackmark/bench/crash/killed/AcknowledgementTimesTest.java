package org.ackmark.bench.crash.killed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.Delays;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.StateVerdict.LostRecords;
import org.junit.jupiter.api.Test;

class AcknowledgementTimesTest {
  private static final long MS = 1_000_000;

  @Test
  void shouldKeepTheMeasuredLossAndNoteTheDelaysWithinIt() {
    AcknowledgementTimes acks = new AcknowledgementTimes(new RecordScript(1, Long.BYTES), 0, true);
    acks.found(new RecoveryFinding(0, ContentFault.NONE, "", 0));
    long startNs = System.nanoTime();
    acks.acknowledged(commit(1, startNs, 0));
    acks.acknowledged(commit(2, startNs + 25 * MS, 0));

    assertEquals(25 * MS, loss(acks, 0, startNs + 30 * MS).windowNs());
    RecoveryFinding empty = new RecoveryFinding(0, ContentFault.NONE, "", 0);
    acks.setDelays(new Delays(List.of(new Delays.Interval(startNs - 90 * MS, startNs + MS)), 0));
    acks.acknowledged(commit(1, startNs, 50 * MS));
    assertEquals(MS, acks.verdict(empty, startNs + 30 * MS).uncertainty().addedNs());
    acks.acknowledged(commit(2, startNs + 25 * MS, 9 * MS));
    assertEquals(9 * MS, acks.verdict(empty, startNs + 30 * MS).uncertainty().addedNs());
    assertEquals(25 * MS, loss(acks, 0, startNs + 30 * MS).windowNs());
    assertEquals(2, loss(acks, 0, startNs + 30 * MS).records());
  }

  /** A process acknowledges 2 records and is killed; the next finds 5 in the page cache. */
  private static AcknowledgementTimes killed(boolean keepsShown) {
    AcknowledgementTimes acks =
        new AcknowledgementTimes(new RecordScript(1, Long.BYTES), 0, keepsShown);
    acks.found(new RecoveryFinding(0, ContentFault.NONE, "", 0));
    acks.acknowledged(commit(2, System.nanoTime(), 0));
    acks.found(new RecoveryFinding(5, ContentFault.NONE, "", 0));
    return acks;
  }

  @Test
  void shouldNotBlameAForeignLogForRecordsThatItNeverAcknowledged() {
    AcknowledgementTimes foreign = killed(false);
    long nowNs = System.nanoTime();
    assertEquals(0, foreign.servedLsn(nowNs));
    assertEquals(0, loss(foreign, 2, nowNs).records());
    assertEquals(1, loss(foreign, 1, nowNs).records());
    foreign.acknowledged(commit(6, nowNs + MS, 0));
    assertEquals(4, loss(foreign, 2, nowNs + MS).records());
  }

  @Test
  void shouldRequireOurLogsToKeepRecoveredRecords() {
    assertEquals(5, killed(true).servedLsn(System.nanoTime()));
  }

  private static Commit commit(long lsn, long ackedNs, long tookNs) {
    return new Commit(lsn, ackedNs - tookNs, ackedNs, false, 1);
  }

  private static LostRecords loss(AcknowledgementTimes acks, long foundLsn, long atNs) {
    return acks.verdict(new RecoveryFinding(foundLsn, ContentFault.NONE, "", 0), atNs).loss();
  }
}
