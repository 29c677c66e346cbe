package org.ackmark.wal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.ackmark.wal.RecordVisitor;

/**
 * Applies the records of a log to the state of a snapshot. No reader sees the states between, so
 * all records change one table in place, and what they overwrite is garbage at once. A long log is
 * applied by a second thread while this one reads on. Not thread-safe.
 */
final class StoreReplay implements RecordVisitor, AutoCloseable {
  /** A part is handed over when it has so many bytes, which take a few milliseconds to apply. */
  private static final int PART_BYTES = 256 << 10;

  /** A larger part would take much memory while it waits. */
  private static final int MAX_WAITING_PART_BYTES = 4 * PART_BYTES;

  private static final String THREAD = "ackmark-replay";

  private final TableEditor editor;
  private final long loadedBytes;
  private SecondThread applier = new SecondThread(THREAD);
  private List<byte[][]> part = new ArrayList<>();
  private long partBytes;
  private long lastLsn;
  private long logBytes;

  StoreReplay(StoreState loaded) {
    this.editor = new TableEditor(loaded.table());
    this.loadedBytes = loaded.table().bytes();
    this.lastLsn = loaded.lsn();
  }

  long loadedBytes() {
    return loadedBytes;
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
    part.add(cells);
    partBytes += record.remaining();
    if (partBytes >= PART_BYTES) {
      handOver();
    }
    lastLsn = lsn;
    logBytes += record.remaining();
  }

  private void handOver() {
    if (partBytes > MAX_WAITING_PART_BYTES) {
      applier.finish();
      applier = new SecondThread(THREAD); // which runs its first task at once
    }
    List<byte[][]> full = part;
    applier.run(() -> apply(full));
    part = new ArrayList<>();
    partBytes = 0;
  }

  private void apply(List<byte[][]> batches) {
    for (int from = 0; from < batches.size(); from += Prefetcher.KEYS) {
      int to = Math.min(batches.size(), from + Prefetcher.KEYS);
      for (int i = from; i < to; i++) {
        editor.expect(batches.get(i)[0]);
      }
      editor.prefetch();
      for (int i = from; i < to; i++) {
        editor.apply(batches.get(i));
      }
    }
  }

  /** Blocks until all records are applied. Call it once, after the last. */
  StoreState state() {
    applier.finish();
    apply(part);
    return new StoreState(lastLsn, logBytes, editor.table());
  }

  @Override
  public void close() {
    applier.close();
  }
}
