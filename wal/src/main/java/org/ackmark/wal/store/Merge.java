package org.ackmark.wal.store;

/**
 * Makes a table from old cells, which come in the order of their keys, and later changes. Not
 * thread-safe; single use.
 */
final class Merge {
  private final TableBuilder builder = new TableBuilder();
  private final byte[][] changes;
  private int next;
  private long oldBytes;

  @SuppressWarnings("UnusedVariable") // see Prefetcher
  private long sum;

  /** Takes over the changes, which are in the order of the log, and sorts them. */
  Merge(byte[][] changes) {
    CellSort.sort(changes);
    this.changes = changes;
  }

  void addOld(byte[] old) {
    oldBytes += old.length;
    int order;
    while ((order = compareNext(old)) < 0) {
      addChanged(null);
    }
    if (order == 0) {
      addChanged(old);
    } else {
      builder.add(old);
    }
  }

  long oldBytes() {
    return oldBytes;
  }

  Table table() {
    while (next < changes.length) {
      addChanged(null);
    }
    return builder.table();
  }

  private int compareNext(byte[] cell) {
    return next < changes.length ? Cells.compare(changes[next], cell) : 1;
  }

  /** Applies all changes of the next key. */
  private void addChanged(byte[] old) {
    byte[] key = changes[next];
    byte[] cell = old;
    do {
      cell = Cells.after(cell, take());
    } while (compareNext(key) == 0);
    if (cell != null) {
      builder.add(cell.clone()); // beside its neighbours in memory, which doubles a scan's speed
    }
  }

  private byte[] take() {
    if (next % Prefetcher.KEYS == 0) { // the changes lie in memory in the order of the log
      for (int i = Math.min(changes.length - 1, next + Prefetcher.KEYS); i > next; i--) {
        sum += changes[i][0];
      }
    }
    byte[] change = changes[next];
    changes[next++] = null;
    return change;
  }
}
