package org.ackmark.wal.store;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Builds a {@link Table} of full nodes from cells whose keys ascend strictly. It makes each leaf
 * while its cells are still in the processor's cache. Not thread-safe; single use.
 */
final class TableBuilder {
  private final List<Node> nodes = new ArrayList<>(); // of the level that is being built
  private final List<byte[]> lows = new ArrayList<>(); // their lower bounds
  private byte[] low = Cells.LOWEST; // of the next node

  /** Holds back enough cells that the last leaf is not too small. */
  private final byte[][] waiting = new byte[Node.MAX_KEYS + Node.MIN_KEYS][];

  private int count;
  private long size;
  private long bytes;

  void add(byte[] cell) {
    waiting[count++] = cell;
    size++;
    bytes += cell.length;
    if (count == waiting.length) {
      addNode(waiting, null, 0, Node.MAX_KEYS);
      count = Node.MIN_KEYS;
      System.arraycopy(waiting, Node.MAX_KEYS, waiting, 0, count);
    }
  }

  Table table() {
    addEvenly(Arrays.copyOf(waiting, count), null);
    while (nodes.size() > 1) {
      byte[][] keys = lows.toArray(new byte[0][]);
      Node[] children = nodes.toArray(new Node[0]);
      nodes.clear();
      lows.clear();
      low = Cells.LOWEST;
      addEvenly(keys, children);
    }
    return size == 0 ? Table.EMPTY : new Table(nodes.getFirst(), 0, size, bytes);
  }

  private void addEvenly(byte[][] keys, Node[] children) {
    int from = 0;
    for (int left = Math.ceilDiv(keys.length, Node.MAX_KEYS); left > 0; left--) {
      int to = from + (keys.length - from) / left;
      addNode(keys, children, from, to);
      from = to;
    }
  }

  private void addNode(byte[][] keys, Node[] children, int from, int to) {
    byte[] high = null;
    if (to < keys.length) {
      high = children == null ? Cells.separator(keys[to - 1], keys[to]) : keys[to];
    }
    Node[] below = children == null ? null : Arrays.copyOfRange(children, from, to);
    nodes.add(Node.of(0, Arrays.copyOfRange(keys, from, to), below, low, high));
    lows.add(low);
    low = high;
  }
}
