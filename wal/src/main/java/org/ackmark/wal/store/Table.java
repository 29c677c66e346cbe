package org.ackmark.wal.store;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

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

  /** Builds a table of full nodes from cells whose keys ascend strictly. */
  static Table ofSorted(List<byte[]> cells) {
    if (cells.isEmpty()) {
      return EMPTY;
    }
    byte[][] keys = cells.toArray(byte[][]::new);
    long bytes = 0;
    for (byte[] cell : keys) {
      bytes += cell.length;
    }
    Node[] level = null;
    do {
      byte[][] lows = new byte[Math.ceilDiv(keys.length, Node.MAX_KEYS)][];
      level = levelAbove(keys, level, lows);
      keys = lows;
    } while (level.length > 1);
    return new Table(level[0], 0, cells.size(), bytes);
  }

  /** Divides the keys evenly among {@code lows.length} nodes, and fills in their lower bounds. */
  private static Node[] levelAbove(byte[][] keys, Node[] children, byte[][] lows) {
    Node[] nodes = new Node[lows.length];
    byte[] low = Cells.LOWEST;
    for (int i = 0, from = 0; i < nodes.length; i++) {
      int to = (int) ((i + 1L) * keys.length / nodes.length);
      byte[] high = null;
      if (to < keys.length) {
        high = children == null ? Cells.separator(keys[to - 1], keys[to]) : keys[to];
      }
      Node[] below = children == null ? null : Arrays.copyOfRange(children, from, to);
      nodes[i] = Node.of(0, Arrays.copyOfRange(keys, from, to), below, low, high);
      lows[i] = low;
      low = high;
      from = to;
    }
    return nodes;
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
    scan(root, from, to, limit, found);
    return found;
  }

  /** Returns whether the scan goes on; {@code from} is null if the node lies wholly above it. */
  private static boolean scan(Node node, Bytes from, Bytes to, int limit, List<Entry> found) {
    if (!node.isLeaf()) {
      int first = from == null ? 0 : node.route(from.array, from.from, from.to);
      for (int i = first; i < node.size(); i++) {
        if (!scan(node.children[i], i == first ? from : null, to, limit, found)) {
          return false;
        }
      }
      return true;
    }
    int first = from == null ? 0 : node.search(from.array, from.from, from.to);
    for (int i = first < 0 ? -first - 1 : first; i < node.size(); i++) {
      byte[] cell = node.keys[i];
      if (to.sizeBytes() > 0 && Cells.compare(cell, to.array, to.from, to.to) >= 0) {
        return false;
      }
      if (Cells.hasValue(cell)) {
        found.add(new Entry(Cells.key(cell), Cells.value(cell), Cells.version(cell)));
        if (found.size() == limit) {
          return false;
        }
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
