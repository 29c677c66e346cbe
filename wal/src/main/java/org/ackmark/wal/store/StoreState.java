package org.ackmark.wal.store;

import java.util.List;
import java.util.Optional;

/**
 * The immutable contents of a key-value store as of one LSN. The effect of a batch depends only on
 * the previous state and the batch, so a replay gives the same result.
 *
 * @param lsn the last record applied
 * @param logBytes bytes of the records applied since the store was opened or its snapshot was
 *     loaded
 * @param table the keys after that record
 */
record StoreState(long lsn, long logBytes, Table table) {
  static final StoreState EMPTY = new StoreState(0, 0, Table.EMPTY);

  Optional<Bytes> get(Bytes key) {
    return value(table.find(key));
  }

  private static Optional<Bytes> value(byte[] cell) {
    return cell != null && Cells.hasValue(cell) ? Optional.of(Cells.value(cell)) : Optional.empty();
  }

  Versioned read(Bytes key) {
    byte[] cell = table.find(key);
    return cell == null ? Versioned.ABSENT : new Versioned(Cells.version(cell), value(cell));
  }

  List<Entry> scan(Bytes from, Bytes to, int limit) {
    return table.scan(from, to, checked(limit));
  }

  List<Change> export(Bytes from, int limit) {
    return table.export(from, checked(limit));
  }

  private static int checked(int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("limit=" + limit + ", must be at least 1");
    }
    return limit;
  }

  /** Returns the same contents at the LSN {@code later}; the records between changed nothing. */
  StoreState at(long later) {
    return new StoreState(later, logBytes, table);
  }
}
