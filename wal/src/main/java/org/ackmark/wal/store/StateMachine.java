package org.ackmark.wal.store;

import java.io.IOException;
import java.util.List;
import org.ackmark.wal.directory.WholeFile;
import org.ackmark.wal.io.Disk;
import org.ackmark.wal.io.FileMethod;
import org.ackmark.wal.io.LogFile;

/**
 * A key-value state machine driven by an external log. Applies the log's records in memory, and can
 * save the state in the snapshot format of {@link LogStore}. Writes no log itself, so its contents
 * are only as durable as the external log.
 *
 * <p>Only one thread at a time may apply records, save a snapshot or load a snapshot. Any number of
 * threads may read meanwhile, and each read sees a consistent state as of a single LSN.
 */
public final class StateMachine {
  private volatile StoreState visible = StoreState.EMPTY;

  /** Creates an empty state. */
  public StateMachine() {}

  /**
   * Applies the next record.
   *
   * @param lsn the record's position in the other log: higher than the last one's, gaps allowed
   * @return false when a version in the batch was not newer, so that nothing changed
   * @throws IllegalArgumentException when {@code lsn} is not higher than the last one's
   */
  public boolean apply(long lsn, Batch batch) {
    StoreState state = visible;
    if (lsn <= state.lsn()) {
      throw new IllegalArgumentException(
          "lsn=" + lsn + ", must be greater than the last applied LSN " + state.lsn());
    }
    TableEditor editor = new TableEditor(state.table());
    boolean tookEffect = editor.apply(StoreRecord.cells(batch));
    visible = new StoreState(lsn, state.logBytes() + batch.encodedBytes(), editor.table());
    return tookEffect;
  }

  /** The LSN of the last record that was applied; 0 when there is none. */
  public long lsn() {
    return visible.lsn();
  }

  /** Returns the key's value and version; {@link Versioned#ABSENT} when it has neither. */
  public Versioned read(Bytes key) {
    return visible.read(key);
  }

  /** Returns entries like {@link KeyValue#scan}. */
  public List<Entry> scan(Bytes from, Bytes to, int limit) {
    return visible.scan(from, to, limit);
  }

  /**
   * Saves the state in a file whose name is not in use. The file and its name are durable when this
   * method returns. If a crash interrupts the call, a file with this name is either missing or
   * complete. Blocks on disk I/O.
   *
   * @param lsn the LSN up to which the other log was applied; at least {@link #lsn}
   * @throws IllegalArgumentException when {@code lsn} is below {@link #lsn}
   * @throws IOException when writing fails
   */
  public void save(long lsn, Disk disk, String name) throws IOException {
    if (lsn < lsn()) {
      throw new IllegalArgumentException(
          "lsn=" + lsn + ", must be at least the last applied LSN " + lsn());
    }
    StoreState saved = visible.at(lsn);
    WholeFile.write(disk, name + ".tmp", name, file -> SnapshotWriter.write(saved, file));
  }

  /**
   * Replaces the state with a saved one. Blocks while it reads.
   *
   * @param lsn the LSN that was given to {@link #save}
   * @throws CorruptSnapshotException with the offset of the damage; the state does not change then
   */
  public void load(long lsn, Disk disk, String name) throws IOException {
    try (LogFile file = disk.open(name, FileMethod.FDATASYNC)) {
      visible = SnapshotReader.read(name, lsn, file);
    }
  }
}
