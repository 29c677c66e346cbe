package org.ackmark.bench.crash.lab;

import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.ackmark.bench.crash.lab.RecoveryFinding.ContentFault;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.store.Bytes;

/**
 * Verifies the replay of {@link NumberedRecord}s. Appends that overlapped may be in any order, and
 * any of them may be absent. But a record needs every record whose append had returned before its
 * own began. Single use.
 */
final class NumberedCheck implements RecordVisitor {
  private final RecordScript script;
  private final BitSet seen = new BitSet();
  private final Set<Long> skipped;
  private int complete; // all records up to this one were seen or skipped

  private NumberedRecord latest =
      new NumberedRecord(0, 0); // only the end tells what may be removed

  NumberedCheck(RecordScript script) {
    this.script = script;
    this.skipped = Set.copyOf(script.skipped());
    advance();
  }

  @Override
  public void visit(long lsn, ByteBuffer replayed) throws FaultException {
    ByteBuffer bytes = replayed.slice();
    NumberedRecord record = NumberedRecord.at(bytes, 0).orElseThrow(() -> corrupt(lsn, bytes));
    long number = record.number();
    if (!bytes.equals(record.encode(script, script.generation(number)))) {
      throw IntStream.rangeClosed(0, script.resumptions().size())
              .anyMatch(generation -> bytes.equals(record.encode(script, generation)))
          ? new FaultException(
              ContentFault.PHANTOM,
              "lsn=" + lsn + " contains a record that an earlier recovery had dropped")
          : corrupt(lsn, bytes);
    }
    if (seen.get((int) number)) {
      throw new FaultException(
          ContentFault.PHANTOM, "lsn=%s repeats record %s".formatted(lsn, number));
    }
    if (script.keptRecords() == 0) {
      requireEarlier(record);
    } else if (record.after() >= latest.after()) {
      latest = record;
    }
    seen.set((int) number);
    advance();
  }

  private void requireEarlier(NumberedRecord record) throws FaultException {
    if (record.after() > complete) {
      throw new FaultException(
          ContentFault.HOLE,
          complete,
          record.number(),
          "record %s is missing before record %s, which was appended later"
              .formatted(complete + 1, record.number()));
    }
  }

  private void advance() {
    while (seen.get(complete + 1) || skipped.contains(complete + 1L)) {
      complete++;
    }
  }

  private FaultException corrupt(long lsn, ByteBuffer bytes) {
    excuseRemoved();
    return new FaultException(
        ContentFault.WRONG_BYTES,
        complete,
        null,
        "lsn=" + lsn + " contains data that was never written: " + Bytes.of(bytes));
  }

  RecoveryFinding finding(long recoveryNs) throws FaultException {
    excuseRemoved();
    requireEarlier(latest);
    long last = Math.max(0, seen.length() - 1);
    List<Long> absent =
        LongStream.range(1, last).filter(number -> !seen.get((int) number)).boxed().toList();
    return RecoveryFinding.valid(last, recoveryNs).withAbsent(absent);
  }

  private void excuseRemoved() {
    if (script.keptRecords() > 0) {
      seen.set(0, Math.max(0, seen.length() - script.keptRecords()));
      advance();
    }
  }
}
