package org.ackmark.wal.store;

import java.util.Arrays;

/**
 * Brings the paths to several keys into the processor's cache. A look-up in a large table waits for
 * memory five or six times, one after another, and that is most of its time. This class descends
 * for all keys together, one step at a time, so that the waits overlap. Not thread-safe.
 */
final class Prefetcher {
  /** More keys than a processor has reads in flight, and few enough for its own cache. */
  static final int KEYS = 32;

  private final byte[][] cells = new byte[KEYS][];
  private final Node[] nodes = new Node[KEYS];
  private int count;

  @SuppressWarnings("UnusedVariable") // the compiler would drop reads whose result is not stored
  private long sum;

  boolean isFull() {
    return count == KEYS;
  }

  void add(byte[] cell) {
    cells[count++] = cell;
  }

  /** Reads the paths to the keys that were added, and forgets the keys. */
  void fetch(Node root) {
    Arrays.fill(nodes, root);
    for (boolean leaves = false; !leaves; ) {
      leaves = nodes[0].isLeaf();
      readNodes();
      for (int i = 0; i < count; i++) {
        if (leaves) {
          cells[i] = nodes[i].likelyKey(cells[i]);
        } else {
          nodes[i] =
              nodes[i]
                  .children[
                  nodes[i].route(cells[i], Cells.keyFrom(cells[i]), Cells.keyTo(cells[i]))];
        }
      }
    }
    for (int i = 0; i < count; i++) {
      sum += cells[i][0];
    }
    count = 0;
  }

  /** Short loops without branches on what they read: the processor runs many rounds at once. */
  private void readNodes() {
    long read = 0;
    for (int i = 0; i < count; i++) {
      read += nodes[i].edition;
    }
    for (int i = 0; i < count; i++) {
      read += nodes[i].readArrayStarts();
    }
    for (int i = 0; i < count; i++) {
      read += nodes[i].readArrays();
    }
    sum += read;
  }
}
