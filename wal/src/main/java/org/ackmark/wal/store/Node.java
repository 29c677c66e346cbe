package org.ackmark.wal.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * A node of the {@link Table}. The keys of a leaf are its {@linkplain Cells cells}. Those of a
 * branch are the lower bounds of its children.
 *
 * <p>A search reads {@link #heads}, which holds eight bytes of each key, and follows a reference to
 * a key only where those are equal. They are the first bytes in which keys between the node's
 * bounds can differ, so a long common prefix costs nothing.
 *
 * <p>Only the {@link TableEditor} of a node's edition may change it, and only by {@link #set}. All
 * arrays have their exact length.
 */
final class Node {
  /** A put copies this many references on each level, and a search reads up to as many heads. */
  static final int MAX_KEYS = 64;

  /** A smaller node is joined with its neighbour. */
  static final int MIN_KEYS = MAX_KEYS / 4;

  private static final int HEADS_PER_CACHE_LINE = 8;

  private static final VarHandle HEAD =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

  final long edition;
  final byte[][] keys;
  final Node[] children; // null in a leaf
  private final long[] heads;
  private final byte[] high; // the exclusive upper bound; null for none
  private final int sharedBytes; // the prefix that all keys between the bounds have

  private Node(
      long edition, byte[][] keys, Node[] children, long[] heads, byte[] high, int sharedBytes) {
    this.edition = edition;
    this.keys = keys;
    this.children = children;
    this.heads = heads;
    this.high = high;
    this.sharedBytes = sharedBytes;
  }

  /** Returns a node for the keys from {@code low} to before {@code high}, which may be null. */
  static Node of(long edition, byte[][] keys, Node[] children, byte[] low, byte[] high) {
    int sharedBytes = high == null ? 0 : Cells.sharedBytes(low, high);
    long[] heads = new long[keys.length];
    for (int i = 0; i < keys.length; i++) {
      heads[i] = head(keys[i], sharedBytes);
    }
    return new Node(edition, keys, children, heads, high, sharedBytes);
  }

  static long head(byte[] cell, int sharedBytes) {
    return head(cell, Cells.keyFrom(cell) + sharedBytes, Cells.keyTo(cell));
  }

  /** The first eight bytes, padded with zeros, as a signed number of the same order. */
  private static long head(byte[] key, int from, int to) {
    long head = 0;
    if (to - from >= Long.BYTES) {
      head = (long) HEAD.get(key, from);
    } else {
      for (int i = from; i < to; i++) {
        head |= (key[i] & 0xffL) << (Long.SIZE - Byte.SIZE * (1 + i - from));
      }
    }
    return head ^ Long.MIN_VALUE;
  }

  boolean isLeaf() {
    return children == null;
  }

  int size() {
    return keys.length;
  }

  /** Like {@link Arrays#binarySearch}, for {@code key[from, to)} between the node's bounds. */
  int search(byte[] key, int from, int to) {
    long head = head(key, from + sharedBytes, to);
    int first = headsBelow(head);
    int end = first;
    while (end < heads.length && heads[end] == head) {
      end++;
    }
    while (first < end) {
      int middle = (first + end) >>> 1;
      int order = Cells.compare(keys[middle], key, from, to);
      if (order == 0) {
        return middle;
      } else if (order < 0) {
        first = middle + 1;
      } else {
        end = middle;
      }
    }
    return -first - 1;
  }

  /**
   * Finds the cache line, and then the place in it. Unlike those of a binary search, the reads of
   * each loop do not wait for each other or for a branch.
   */
  private int headsBelow(long head) {
    int from = 0;
    for (int last = HEADS_PER_CACHE_LINE - 1; last < heads.length; last += HEADS_PER_CACHE_LINE) {
      from += heads[last] < head ? HEADS_PER_CACHE_LINE : 0;
    }
    int count = from;
    for (int i = from, to = Math.min(heads.length, from + HEADS_PER_CACHE_LINE); i < to; i++) {
      count += heads[i] < head ? 1 : 0;
    }
    return count;
  }

  /**
   * For {@link Prefetcher}: the key that a search for this cell reads first, without reading it.
   */
  byte[] likelyKey(byte[] cell) {
    int index = headsBelow(head(cell, sharedBytes));
    return index < size() ? keys[index] : cell;
  }

  /** For {@link Prefetcher}: returns a number without meaning, like the next method. */
  int readArrayStarts() {
    return heads.length + (isLeaf() ? keys.length : children.length);
  }

  long readArrays() {
    Object[] items = isLeaf() ? keys : children;
    long read = 0;
    for (int i = heads.length - 1; i >= 0; i -= HEADS_PER_CACHE_LINE) {
      read += heads[i] + (items[i] == null ? 1 : 0);
    }
    return read;
  }

  /** The index of the child whose bounds hold the key. */
  int route(byte[] key, int from, int to) {
    int found = search(key, from, to);
    return found >= 0 ? found : -found - 2;
  }

  /** Returns this node if it is of that edition, and otherwise a copy that is. */
  Node in(long wanted) {
    if (edition == wanted) {
      return this;
    }
    return isLeaf()
        ? new Node(wanted, keys.clone(), null, heads, high, sharedBytes)
        : new Node(wanted, keys, children.clone(), heads, high, sharedBytes);
  }

  /** Replaces a cell with one of the same key. */
  void set(int index, byte[] cell) {
    keys[index] = cell;
  }

  void set(int index, Node child) {
    children[index] = child;
  }

  /** Returns a copy with one more key; {@code child} is null for a leaf. */
  Node with(long wanted, int index, byte[] key, Node child) {
    long[] more = Arrays.copyOf(heads, size() + 1);
    System.arraycopy(heads, index, more, index + 1, size() - index);
    more[index] = head(key, sharedBytes);
    Node[] below = isLeaf() ? null : inserted(children, index, child);
    return new Node(wanted, inserted(keys, index, key), below, more, high, sharedBytes);
  }

  private static <T> T[] inserted(T[] items, int index, T item) {
    T[] more = Arrays.copyOf(items, items.length + 1);
    System.arraycopy(items, index, more, index + 1, items.length - index);
    more[index] = item;
    return more;
  }

  Node without(long wanted, int index) {
    long[] fewer = Arrays.copyOf(heads, size() - 1);
    System.arraycopy(heads, index + 1, fewer, index, fewer.length - index);
    Node[] below = isLeaf() ? null : removed(children, index);
    return new Node(wanted, removed(keys, index), below, fewer, high, sharedBytes);
  }

  private static <T> T[] removed(T[] items, int index) {
    T[] fewer = Arrays.copyOf(items, items.length - 1);
    System.arraycopy(items, index + 1, fewer, index, fewer.length - index);
    return fewer;
  }

  /** Returns a copy of this branch in which two halves of {@code large} replace a child. */
  Node withHalves(long wanted, int index, Node large) {
    int half = large.size() / 2;
    byte[] separator =
        large.isLeaf() ? Cells.separator(large.keys[half - 1], large.keys[half]) : large.keys[half];
    Node upper = large.part(wanted, half, large.size(), separator, large.high);
    Node parent = with(wanted, index + 1, separator, upper);
    parent.set(index, large.part(wanted, 0, half, keys[index], separator));
    return parent;
  }

  private Node part(long wanted, int from, int to, byte[] newLow, byte[] newHigh) {
    Node[] below = isLeaf() ? null : Arrays.copyOfRange(children, from, to);
    return of(wanted, Arrays.copyOfRange(keys, from, to), below, newLow, newHigh);
  }

  /** Returns the keys of this node, whose lower bound is {@code low}, and of the next one. */
  Node joined(long wanted, byte[] low, Node next) {
    Node[] below = isLeaf() ? null : joined(children, next.children);
    return of(wanted, joined(keys, next.keys), below, low, next.high);
  }

  private static <T> T[] joined(T[] first, T[] second) {
    T[] all = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, all, first.length, second.length);
    return all;
  }
}
