package org.ackmark.wal.store;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.ackmark.wal.RecordVisitor;
import org.ackmark.wal.Wal;

/**
 * Makes a store's state from a snapshot and the records after it. Not thread-safe.
 *
 * <p>In the order of the log, each change to a large table waits for memory several times, and
 * leaves work for the collector. So the changes are gathered into runs, which are sorted and merged
 * with the table. The first run is merged with the snapshot while that is read, so an entry that
 * the run overwrites is never kept. Runs take only heap that is spare.
 */
final class StoreReplay implements RecordVisitor {
  /** A run grows by this much between two looks at its limits. */
  private static final int STEP_BYTES = 256 << 10;

  /** What a cell takes in a run beside its own bytes: a header, references, and two numbers. */
  private static final int CELL_OVERHEAD_BYTES = 56;

  /** Keeps the number of cells within an array's length. */
  private static final long MAX_RUN_BYTES = 16L << 30;

  /** The paths of a smaller table stay in the processor's cache, so sorting gains nothing. */
  private static final int MIN_MERGED_SIZE = 150_000;

  /** A merge visits every key, which pays only if there is a change for so many. */
  private static final int KEYS_PER_CHANGE = 8;

  /** Passes on the cells of a snapshot, in the order of their keys. */
  @FunctionalInterface
  interface Snapshot {
    void read(Consumer<byte[]> cells) throws IOException;
  }

  private final Snapshot snapshot;
  private final long snapshotLsn;
  private final long fileBytes;
  private final LongSupplier spareHeapBytes;
  private final int minMergedSize;

  /** A conditional batch and a few after it, which follow the run. They are prefetched together. */
  private final List<byte[][]> inOrder = new ArrayList<>();

  private TableEditor editor; // null until the snapshot is read
  private CorruptSnapshotException damage; // null unless the snapshot has thrown it
  private List<byte[]> run = new ArrayList<>();
  private long runBytes;
  private long checkedBytes;
  private long loadedBytes;
  private long lastLsn;
  private long logBytes;

  StoreReplay(
      long snapshotLsn,
      long fileBytes,
      Snapshot snapshot,
      LongSupplier spareHeapBytes,
      int minMergedSize) {
    this.snapshot = snapshot;
    this.snapshotLsn = snapshotLsn;
    this.fileBytes = fileBytes;
    this.spareHeapBytes = spareHeapBytes;
    this.minMergedSize = minMergedSize;
    this.lastLsn = snapshotLsn;
  }

  /**
   * Blocks while it reads the log and the snapshot, whose file has {@code fileBytes}.
   *
   * @throws CorruptSnapshotException if the snapshot throws it, even if the log wraps what its
   *     visitor throws
   */
  static Replayed of(Wal log, long snapshotLsn, long fileBytes, Snapshot snapshot)
      throws IOException {
    StoreReplay replay =
        new StoreReplay(
            snapshotLsn, fileBytes, snapshot, StoreReplay::spareHeapBytes, MIN_MERGED_SIZE);
    try {
      log.replay(snapshotLsn + 1, replay);
    } catch (IOException | RuntimeException e) {
      if (replay.damage != null) {
        throw replay.damage;
      }
      throw e;
    }
    return replay.finish();
  }

  /** Leaves half of the heap to the rest of the program, and to the entries' overhead. */
  private static long spareHeapBytes() {
    Runtime jvm = Runtime.getRuntime();
    return jvm.maxMemory() / 2 - (jvm.totalMemory() - jvm.freeMemory());
  }

  @Override
  public void visit(long lsn, ByteBuffer record) throws IOException {
    byte[][] batch = StoreRecord.cells(lsn, record);
    if (lsn != lastLsn + 1) {
      throw new CorruptRecordException(
          lsn, 0, "the record is out of sequence; previous lsn=" + lastLsn);
    }
    if (isConditional(batch) || !inOrder.isEmpty()) {
      inOrder.add(batch);
      if (inOrder.size() == Prefetcher.KEYS || record.remaining() > STEP_BYTES / Prefetcher.KEYS) {
        applyAll();
      }
    } else {
      gather(batch);
    }
    lastLsn = lsn;
    logBytes += record.remaining();
  }

  /** Whether the effect on one key may depend on the version of another. */
  private static boolean isConditional(byte[][] batch) {
    return batch.length > 1 && (Cells.isVersioned(batch[0]) || TableEditor.mayFailHalfway(batch));
  }

  private void gather(byte[][] batch) throws IOException {
    for (byte[] cell : batch) {
      run.add(cell);
      runBytes += cell.length + CELL_OVERHEAD_BYTES;
    }
    if (runBytes - checkedBytes >= STEP_BYTES) {
      checkedBytes = runBytes;
      if (isRunFull()) {
        applyRun();
      }
    }
  }

  private boolean isRunFull() {
    if (editor != null && editor.size() < minMergedSize) {
      return true;
    }
    long storeBytes = editor == null ? fileBytes : editor.bytes();
    return runBytes >= Math.min(2 * storeBytes, MAX_RUN_BYTES)
        || spareHeapBytes.getAsLong() <= (editor == null ? fileBytes : 0);
  }

  private void applyRun() throws IOException {
    byte[][] changes = run.toArray(new byte[0][]);
    run = new ArrayList<>();
    runBytes = 0;
    checkedBytes = 0;
    if (editor == null) {
      Merge merge = new Merge(changes);
      try {
        snapshot.read(merge::addOld);
      } catch (CorruptSnapshotException e) {
        damage = e;
        throw e;
      }
      loadedBytes = merge.oldBytes();
      editor = new TableEditor(merge.table());
    } else if (editor.size() >= minMergedSize && changes.length > editor.size() / KEYS_PER_CHANGE) {
      Merge merge = new Merge(changes);
      editor.table().forEach(merge::addOld);
      editor = new TableEditor(merge.table());
    } else {
      editor.applyEach(changes);
    }
  }

  private void applyAll() throws IOException {
    applyRun();
    if (editor.prefetches(inOrder.size())) {
      inOrder.forEach(batch -> editor.expect(batch[0]));
      editor.prefetch();
    }
    inOrder.forEach(editor::apply);
    inOrder.clear();
  }

  /** For tests: the memory of the changes that are gathered. */
  long runBytes() {
    return runBytes;
  }

  /** Call it once, after the last record. */
  Replayed finish() throws IOException {
    applyAll();
    return new Replayed(
        new StoreState(lastLsn, logBytes, editor.table()), snapshotLsn, loadedBytes);
  }

  /** {@code snapshotBytes} is the total length of the snapshot's cells. */
  record Replayed(StoreState state, long snapshotLsn, long snapshotBytes) {}
}
