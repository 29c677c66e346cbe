package org.ackmark.wal.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * An immutable map from keys to their {@linkplain Cells cells}, in the order of the keys. It is a
 * B+ tree that shares its unchanged nodes with earlier and later tables, so a thread that holds a
 * table sees one state of the store, whatever is written meanwhile. A {@link TableEditor} makes the
 * next table. Safe for any number of readers.
 *
 * @param edition at least that of every node
 * @param size the number of cells, including tombstones
 * @param bytes the total length of the cells
 */
record Table(Node root, long edition, long size, long bytes) {
  static final Table EMPTY =
      new Table(Node.of(0, new byte[0][], null, Cells.LOWEST, null), 0, 0, 0);

  @FunctionalInterface
  interface Visitor {
    void visit(byte[] cell) throws IOException;
  }

  /** Returns the key's cell; null if it has none. */
  byte[] find(Bytes key) {
    Node node = root;
    while (!node.isLeaf()) {
      node = node.children[node.route(key.array, key.from, key.to)];
    }
    int index = node.search(key.array, key.from, key.to);
    return index < 0 ? null : node.keys[index];
  }

  /** Returns the entries with {@code from <= key < to} that have a value, at most {@code limit}. */
  List<Entry> scan(Bytes from, Bytes to, int limit) {
    List<Entry> found = new ArrayList<>(Math.min(limit, 128));
    walk(
        root,
        from,
        cell -> {
          if (to.sizeBytes() > 0 && Cells.compare(cell, to.array, to.from, to.to) >= 0) {
            return false;
          }
          if (Cells.hasValue(cell)) {
            found.add(new Entry(Cells.key(cell), Cells.value(cell), Cells.version(cell)));
          }
          return found.size() < limit;
        });
    return found;
  }

  /** Returns the values and tombstones with {@code from <= key}, at most {@code limit}. */
  List<Change> export(Bytes from, int limit) {
    List<Change> found = new ArrayList<>();
    walk(
        root,
        from,
        cell -> {
          found.add(
              Cells.hasValue(cell)
                  ? new Change.Put(Cells.key(cell), Cells.value(cell), Cells.version(cell))
                  : new Change.Delete(Cells.key(cell), Cells.version(cell)));
          return found.size() < limit;
        });
    return found;
  }

  /** Returns whether the walk goes on; {@code from} is null if the node lies wholly above it. */
  private static boolean walk(Node node, Bytes from, Predicate<byte[]> goesOnAfter) {
    if (!node.isLeaf()) {
      int first = from == null ? 0 : node.route(from.array, from.from, from.to);
      for (int i = first; i < node.size(); i++) {
        if (!walk(node.children[i], i == first ? from : null, goesOnAfter)) {
          return false;
        }
      }
      return true;
    }
    int first = from == null ? 0 : node.search(from.array, from.from, from.to);
    for (int i = first < 0 ? -first - 1 : first; i < node.size(); i++) {
      if (!goesOnAfter.test(node.keys[i])) {
        return false;
      }
    }
    return true;
  }

  /** Visits every cell, including tombstones, in the order of the keys. */
  void forEach(Visitor visitor) throws IOException {
    forEach(root, visitor);
  }

  private static void forEach(Node node, Visitor visitor) throws IOException {
    for (int i = 0; i < node.size(); i++) {
      if (node.isLeaf()) {
        visitor.visit(node.keys[i]);
      } else {
        forEach(node.children[i], visitor);
      }
    }
  }
}
