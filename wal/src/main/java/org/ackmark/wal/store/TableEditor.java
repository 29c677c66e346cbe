package org.ackmark.wal.store;

/**
 * Applies batches to a {@link Table}, which itself stays as it is. The editor copies a node at its
 * first change and from then on changes the copy in place, so many batches cost one copy of each
 * node that they touch, and leave no versions that nobody can see. Not thread-safe. If a call
 * throws, the editor must be discarded.
 */
final class TableEditor {
  /** More branches than lie above a leaf in any table that fits into memory. */
  private static final int MAX_DEPTH = 16;

  private static final int MIN_PREFETCHED = 4;

  /** A smaller table stays in the processor's cache. */
  private static final int MIN_UNCACHED_SIZE = 2_000;

  private Prefetcher prefetcher; // null until it is needed
  private Node root;
  private long edition; // of the nodes that no table has, and that may therefore change
  private long size;
  private long bytes;

  // the branches above the leaf that was last sought, and the index of the child in each
  private final Node[] path = new Node[MAX_DEPTH];
  private final int[] indexes = new int[MAX_DEPTH];
  private int depth;

  TableEditor(Table table) {
    continueFrom(table);
  }

  private void continueFrom(Table table) {
    root = table.root();
    edition = table.edition() + 1;
    size = table.size();
    bytes = table.bytes();
  }

  /** Returns the contents so far. Later changes do not affect the result. */
  Table table() {
    return new Table(root, edition++, size, bytes);
  }

  long size() {
    return size;
  }

  long bytes() {
    return bytes;
  }

  /** Applies the cells of one batch; returns false, and applies none, if one is not newer. */
  boolean apply(byte[][] batch) {
    Table before = mayFailHalfway(batch) ? table() : null;
    for (int i = 0; i < batch.length; i++) {
      prefetchFrom(batch, i);
      if (!apply(batch[i])) {
        if (before != null) {
          continueFrom(before);
        }
        return false;
      }
    }
    return true;
  }

  /** Applies each cell as a batch of its own. */
  void applyEach(byte[][] changes) {
    for (int i = 0; i < changes.length; i++) {
      prefetchFrom(changes, i);
      apply(changes[i]);
    }
  }

  private void prefetchFrom(byte[][] changes, int index) {
    if (index % Prefetcher.KEYS == 0 && prefetches(changes.length - index)) {
      for (int k = index; k < changes.length && expect(changes[k]); k++) {}
      prefetch();
    }
  }

  /** Whether it pays to announce this many changes with {@link #expect}. */
  boolean prefetches(long changes) {
    return changes >= MIN_PREFETCHED && size >= MIN_UNCACHED_SIZE;
  }

  /** Announces a change for {@link #prefetch}. Returns whether another one may be announced. */
  boolean expect(byte[] change) {
    prefetcher = prefetcher == null ? new Prefetcher() : prefetcher;
    prefetcher.add(change);
    return !prefetcher.isFull();
  }

  /** Makes it quick to apply the changes that were announced. */
  void prefetch() {
    prefetcher.fetch(root);
  }

  static boolean mayFailHalfway(byte[][] batch) {
    for (int i = 1; i < batch.length; i++) {
      if (Cells.isVersioned(batch[i])) {
        return true;
      }
    }
    return false;
  }

  @SuppressWarnings("ReferenceEquality") // Cells.after returns the old cell itself
  private boolean apply(byte[] change) {
    int from = Cells.keyFrom(change);
    int to = Cells.keyTo(change);
    Node leaf = seek(change, from, to);
    int index = leaf.search(change, from, to);
    byte[] old = index < 0 ? null : leaf.keys[index];
    byte[] cell = Cells.after(old, change);
    if (cell == old) {
      return !Cells.isVersioned(change);
    }
    if (old == null) {
      size++;
      bytes += cell.length;
      link(leaf.with(edition, -index - 1, cell, null));
    } else if (cell == null) {
      size--;
      bytes -= old.length;
      link(leaf.without(edition, index));
    } else {
      replace(leaf, index, cell);
    }
    return true;
  }

  private Node seek(byte[] key, int from, int to) {
    Node node = root;
    for (depth = 0; !node.isLeaf(); depth++) {
      path[depth] = node;
      indexes[depth] = node.route(key, from, to);
      node = node.children[indexes[depth]];
    }
    return node;
  }

  private void replace(Node leaf, int index, byte[] cell) {
    bytes += cell.length - leaf.keys[index].length;
    Node own = leaf.in(edition);
    own.set(index, cell);
    if (leaf.edition != edition) {
      link(own);
    }
  }

  /** Puts a new leaf in the place of the one that was sought, and keeps the tree balanced. */
  private void link(Node leaf) {
    Node node = leaf;
    for (int level = depth - 1; level >= 0; level--) {
      Node parent = path[level];
      int index = indexes[level];
      if (node.size() < Node.MIN_KEYS) {
        int first = index == 0 ? 0 : index - 1;
        Node left = index == 0 ? node : parent.children[first];
        Node right = index == 0 ? parent.children[1] : node;
        Node joined = left.joined(edition, parent.keys[first], right);
        node = adopting(parent.without(edition, first + 1), first, joined);
      } else if (node.size() <= Node.MAX_KEYS && parent.edition == edition) {
        parent.set(index, node);
        return;
      } else {
        node = adopting(parent, index, node);
      }
    }
    if (node.size() > Node.MAX_KEYS) {
      Node above = Node.of(edition, new byte[][] {Cells.LOWEST}, new Node[1], Cells.LOWEST, null);
      root = adopting(above, 0, node);
    } else {
      root = node.isLeaf() || node.size() > 1 ? node : node.children[0];
    }
  }

  private Node adopting(Node parent, int index, Node child) {
    if (child.size() > Node.MAX_KEYS) {
      return parent.withHalves(edition, index, child);
    }
    Node own = parent.in(edition);
    own.set(index, child);
    return own;
  }
}
