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
 * @param tree the keys after that record
 */
record StoreState(long lsn, long logBytes, SortedTree tree) {
  static final StoreState EMPTY = new StoreState(0, 0, SortedTree.EMPTY);

  Versioned read(Bytes key) {
    SortedTree.Node node = tree.find(key);
    return node == null
        ? Versioned.ABSENT
        : new Versioned(node.version, Optional.ofNullable(node.value));
  }

  List<Entry> scan(Bytes from, Bytes to, int limit) {
    if (limit < 1) {
      throw new IllegalArgumentException("limit=" + limit + ", must be at least 1");
    }
    return tree.scan(from, to, limit);
  }

  /** Returns null when a version in the batch is not newer, so that nothing changes. */
  SortedTree treeAfter(Batch batch) {
    List<Change> changes = batch.changes();
    SortedTree changed = tree;
    for (int i = 0; i < changes.size() && changed != null; i++) {
      changed = treeAfter(changes.get(i), changed);
    }
    return changed;
  }

  private static SortedTree treeAfter(Change change, SortedTree tree) {
    SortedTree.Node old = tree.find(change.key());
    long oldVersion = old == null ? Change.UNVERSIONED : old.version;
    boolean versioned = change.version() != Change.UNVERSIONED;
    if (versioned && change.version() <= oldVersion) {
      return null;
    }
    long version = versioned ? change.version() : oldVersion;
    return switch (change) {
      case Change.Put put -> tree.with(old, put.key(), put.value(), version);
      case Change.Delete delete ->
          version == Change.UNVERSIONED
              ? tree.without(old)
              : tree.with(old, delete.key(), null, version);
    };
  }

  StoreState next(Batch batch, SortedTree treeAfter) {
    return new StoreState(
        lsn + 1, logBytes + batch.encodedBytes(), treeAfter == null ? tree : treeAfter);
  }

  /** Returns the same contents at the LSN {@code later}; the records between changed nothing. */
  StoreState at(long later) {
    return new StoreState(later, logBytes, tree);
  }
}
