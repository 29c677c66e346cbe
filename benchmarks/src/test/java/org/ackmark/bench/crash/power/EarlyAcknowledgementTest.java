package org.ackmark.bench.crash.power;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.ByteBuffer;
import java.util.List;
import org.ackmark.bench.crash.killed.AcknowledgementTimes;
import org.ackmark.bench.crash.lab.Commit;
import org.ackmark.bench.crash.lab.RecordScript;
import org.ackmark.bench.crash.lab.RecoveryFinding;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.bench.crash.lab.TestedLog;
import org.ackmark.wal.Variant;
import org.ackmark.wal.WalOptions;
import org.junit.jupiter.api.Test;

class EarlyAcknowledgementTest {
  private static final int LARGE_BYTES = 20_000; // several pages
  private final Recording device = Traces.recording();
  private final AcknowledgementTimes acks =
      new AcknowledgementTimes(new RecordScript(5, LARGE_BYTES), 0, true);
  private long offset;

  EarlyAcknowledgementTest() {
    acks.found(new RecoveryFinding(0, ContentFault.NONE, "", 0));
  }

  /** Writes some of the bytes of a record where a log might. */
  private void write(long lsn, double share) throws Exception {
    ByteBuffer record = acks.script().record(lsn);
    ByteBuffer bytes = ByteBuffer.allocate((record.remaining() / 512 + 1) * 512).put(record);
    device.write(offset, bytes.clear().limit(512 * (int) (share * bytes.capacity() / 512)));
    offset += bytes.capacity();
  }

  private void acknowledge(long lsn) {
    acks.acknowledged(new Commit(lsn, 0, System.nanoTime(), false, 1));
  }

  private List<CrashState> found() {
    TestedLog subject = TestedLog.of(WalOptions.of(Variant.GROUP));
    return EarlyAcknowledgement.states(new RecordedRun(subject, null, acks, device.cut()));
  }

  @Test
  void shouldFindNothingWhereEveryFlushComesFirst() throws Exception {
    for (long lsn = 1; lsn <= 2; lsn++) {
      write(lsn, 1);
      device.flush();
      acknowledge(lsn);
    }
    assertEquals(List.of(), found());
  }

  @Test
  void shouldFindARecordThatWasAcknowledgedBeforeItsFlush() throws Exception {
    write(1, 1);
    device.flush();
    write(2, 1);
    acknowledge(2);
    device.flush();
    CrashState state = found().getFirst();
    assertEquals(3, state.cut(), "just before the second flush");
    assertEquals(List.of(2), state.dropped().stream().map(Fragment::event).toList());
  }

  @Test
  void shouldFindTheOneCommitThatSkippedItsSecondFlush() throws Exception {
    for (long lsn = 1; lsn <= 20; lsn++) {
      long begunNs = System.nanoTime();
      offset = 0; // the device holds only two records
      write(lsn, 1);
      device.flush();
      if (lsn != 13) {
        device.flush();
      }
      acks.acknowledged(new Commit(lsn, begunNs, System.nanoTime(), false, 1));
    }
    RecordedRun run = new RecordedRun(TestedLog.foreign("any"), null, acks, device.cut());

    int cut = EarlyAcknowledgement.afterFewestFlushes(run).getFirst().cut();

    assertEquals(13, acks.ackedLsn(run.trace().atNs(cut)));
  }

  @Test
  void shouldFindTheLastPageOfARecordThatIsLate() throws Exception {
    write(1, 0.7);
    device.flush();
    acknowledge(1);
    offset = 0;
    write(1, 1); // the page cache writes it back later
    device.flush();
    assertEquals(1, found().size());
  }

  @Test
  void shouldFindARecordThatWasAcknowledgedAndNeverWritten() throws Exception {
    write(1, 1);
    device.flush();
    acknowledge(1);
    acknowledge(2);
    write(3, 1);
    device.flush();
    acknowledge(3);
    assertEquals(3, found().getFirst().cut(), "just before the flush that does not cover it");
  }
}
