package org.ackmark.wal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.RecordVisitor;

/**
 * Applies the records of a log to the state of a snapshot. No reader sees the states between, so
 * all records change one table in place, and what they overwrite is garbage at once. Not
 * thread-safe.
 */
final class StoreReplay implements RecordVisitor {
  /** Large records gain nothing from waiting, and would take memory. */
  private static final int MAX_WAITING_BYTES = 1 << 20;

  private final TableEditor editor;
  private final List<byte[][]> waiting = new ArrayList<>(); // batches that are prefetched together
  private long waitingBytes;
  private long lastLsn;
  private long logBytes;

  StoreReplay(StoreState loaded) {
    this.editor = new TableEditor(loaded.table());
    this.lastLsn = loaded.lsn();
  }

  long lastLsn() {
    return lastLsn;
  }

  @Override
  public void visit(long lsn, ByteBuffer record) throws IOException {
    byte[][] cells = StoreRecord.cells(lsn, record);
    if (lsn != lastLsn + 1) {
      throw new CorruptRecordException(
          lsn, 0, "the record is out of sequence; previous lsn=" + lastLsn);
    }
    waiting.add(cells);
    waitingBytes += record.remaining();
    if (!editor.expect(cells[0]) || waitingBytes > MAX_WAITING_BYTES) {
      applyWaiting();
    }
    lastLsn = lsn;
    logBytes += record.remaining();
  }

  private void applyWaiting() {
    if (!waiting.isEmpty()) {
      editor.prefetch();
      waiting.forEach(editor::apply);
      waiting.clear();
      waitingBytes = 0;
    }
  }

  StoreState state() {
    applyWaiting();
    return new StoreState(lastLsn, logBytes, editor.table());
  }
}
