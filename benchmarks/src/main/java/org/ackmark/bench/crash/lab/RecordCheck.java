package org.ackmark.bench.crash.lab;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;
import org.ackmark.wal.store.Bytes;

/**
 * Verifies the records replayed from a log against the expected records of a {@link RecordScript}.
 * Single use.
 */
final class RecordCheck implements RecordVisitor {
  private final RecordScript script;
  private long lastLsn;

  RecordCheck(RecordScript script, long firstLsn) {
    this.script = script;
    this.lastLsn = firstLsn - 1;
  }

  /** Reads a log from its first record, and requires that it ends at {@code lastLsn}. */
  static void all(Wal log, RecordScript script, long lastLsn) throws IOException {
    RecordCheck check = new RecordCheck(script, log.firstLsn());
    log.replay(log.firstLsn(), check);
    if (check.lastLsn != lastLsn) {
      throw new FaultException(
          ContentFault.HOLE,
          "the log reports last lsn=%s, but replay ends at lsn=%s"
              .formatted(lastLsn, check.lastLsn));
    }
  }

  /** Reads a log up to its current end, while others write and truncate it. */
  static void beside(Wal log, RecordScript script, Runnable reading) throws IOException {
    long firstLsn = log.firstLsn();
    RecordCheck check = new RecordCheck(script, firstLsn);
    try {
      log.replay(
          firstLsn,
          (lsn, record) -> {
            reading.run();
            check.visit(lsn, record);
          });
    } catch (IllegalArgumentException e) {
      if (log.firstLsn() == firstLsn) {
        throw e;
      } // else it was truncated before the replay began
    }
  }

  @Override
  public void visit(long lsn, ByteBuffer record) throws FaultException {
    if (lsn != lastLsn + 1) {
      throw new FaultException(
          ContentFault.HOLE, lastLsn, lsn, "lsn=" + lsn + " follows " + lastLsn);
    }
    if (!record.equals(script.record(lsn))) {
      throw fault(lsn, record);
    }
    lastLsn = lsn;
  }

  private FaultException fault(long lsn, ByteBuffer record) {
    for (int generation = 0; generation <= script.resumptions().size(); generation++) {
      if (record.equals(script.batch(lsn, generation).toRecord())) {
        return new FaultException(
            ContentFault.PHANTOM,
            "lsn=" + lsn + " contains a record that had been removed by truncation");
      }
    }
    for (long other = 1; other <= lsn; other++) {
      if (record.equals(script.record(other))) {
        return new FaultException(
            ContentFault.PHANTOM, "lsn=" + lsn + " contains the record written at lsn=" + other);
      }
    }
    return new FaultException(
        ContentFault.WRONG_BYTES,
        lastLsn,
        null,
        "lsn=" + lsn + " contains data that was never written: " + Bytes.of(record));
  }
}
