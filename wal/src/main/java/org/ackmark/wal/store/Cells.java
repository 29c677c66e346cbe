package org.ackmark.wal.store;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * Makes and reads cells. A cell is an array that holds one {@link Change} in the encoding of {@link
 * StoreRecord}, and is never written again once it is made.
 *
 * <p>The table keeps each key as the cell that last changed it, so an entry is a single object
 * without references for the collector. A cell without a value is a tombstone or a bare key.
 */
final class Cells {
  static final byte PUT = 1;
  static final byte DELETE = 2;
  static final byte PUT_IF_NEWER = 3;
  static final byte DELETE_IF_NEWER = 4;

  /** In place of a value's length. */
  static final int NO_VALUE = -1;

  /** The key of an entry is copied if the value is longer by more than this. */
  private static final int RETAINED_BYTES = 256;

  private static final VarHandle INT = view(int[].class);
  private static final VarHandle LONG = view(long[].class);

  /** The empty key, which sorts before all others. */
  static final byte[] LOWEST = blank(0, NO_VALUE, Change.UNVERSIONED);

  private Cells() {}

  private static VarHandle view(Class<?> type) {
    return MethodHandles.byteArrayViewVarHandle(type, ByteOrder.LITTLE_ENDIAN);
  }

  static int headBytes(boolean hasValue, boolean versioned) {
    return 1 + (versioned ? Long.BYTES : 0) + Integer.BYTES + (hasValue ? Integer.BYTES : 0);
  }

  /** Returns a cell whose key and value the caller must fill in. */
  private static byte[] blank(int keyBytes, int valueBytes, long version) {
    boolean hasValue = valueBytes != NO_VALUE;
    boolean versioned = version != Change.UNVERSIONED;
    byte[] cell = new byte[headBytes(hasValue, versioned) + keyBytes + Math.max(0, valueBytes)];
    if (versioned) {
      cell[0] = hasValue ? PUT_IF_NEWER : DELETE_IF_NEWER;
      LONG.set(cell, 1, version);
    } else {
      cell[0] = hasValue ? PUT : DELETE;
    }
    INT.set(cell, lengthsAt(cell), keyBytes);
    if (hasValue) {
      INT.set(cell, lengthsAt(cell) + Integer.BYTES, valueBytes);
    }
    return cell;
  }

  static byte[] of(Change change) {
    Bytes key = change.key();
    Bytes value = change instanceof Change.Put put ? put.value() : null;
    byte[] cell =
        blank(key.sizeBytes(), value == null ? NO_VALUE : value.sizeBytes(), change.version());
    key.copyTo(cell, keyFrom(cell));
    if (value != null) {
      value.copyTo(cell, keyTo(cell));
    }
    return cell;
  }

  /** Takes a key and then its value from {@code source}. */
  static byte[] take(ByteBuffer source, int keyBytes, int valueBytes, long version) {
    byte[] cell = blank(keyBytes, valueBytes, version);
    source.get(cell, keyFrom(cell), cell.length - keyFrom(cell));
    return cell;
  }

  /**
   * Returns a key's cell after a change, and {@code old} itself if the change is not newer. Null
   * stands for no cell.
   */
  static byte[] after(byte[] old, byte[] change) {
    long version = old == null ? Change.UNVERSIONED : version(old);
    if (isVersioned(change)) {
      return version(change) > version ? change : old;
    }
    if (version != Change.UNVERSIONED) {
      return withVersion(change, version);
    }
    return hasValue(change) ? change : null;
  }

  private static byte[] withVersion(byte[] cell, long version) {
    ByteBuffer source = ByteBuffer.wrap(cell).position(keyFrom(cell));
    return take(source, keyBytes(cell), valueBytes(cell), version);
  }

  /** Returns the shortest bare key above that of {@code below}, and not above the next one. */
  static byte[] separator(byte[] below, byte[] next) {
    ByteBuffer source = ByteBuffer.wrap(next).position(keyFrom(next));
    return take(source, sharedBytes(below, next) + 1, NO_VALUE, Change.UNVERSIONED);
  }

  /** The length of the common prefix of two keys; -1 if they are the same. */
  static int sharedBytes(byte[] one, byte[] other) {
    return Arrays.mismatch(one, keyFrom(one), keyTo(one), other, keyFrom(other), keyTo(other));
  }

  /** Compares the cell's key with {@code key[from, to)}. */
  static int compare(byte[] cell, byte[] key, int from, int to) {
    return Arrays.compareUnsigned(cell, keyFrom(cell), keyTo(cell), key, from, to);
  }

  static int compare(byte[] cell, byte[] other) {
    if (keyBytes(cell) >= Long.BYTES && keyBytes(other) >= Long.BYTES) {
      long one = Long.reverseBytes((long) LONG.get(cell, keyFrom(cell)));
      long two = Long.reverseBytes((long) LONG.get(other, keyFrom(other)));
      if (one != two) {
        return Long.compareUnsigned(one, two);
      }
    }
    return compare(cell, other, keyFrom(other), keyTo(other));
  }

  static boolean hasValue(byte[] cell) {
    return cell[0] == PUT || cell[0] == PUT_IF_NEWER;
  }

  static boolean isVersioned(byte[] cell) {
    return cell[0] >= PUT_IF_NEWER;
  }

  static long version(byte[] cell) {
    return isVersioned(cell) ? (long) LONG.get(cell, 1) : Change.UNVERSIONED;
  }

  private static int lengthsAt(byte[] cell) {
    return isVersioned(cell) ? 1 + Long.BYTES : 1;
  }

  static int keyFrom(byte[] cell) {
    return headBytes(hasValue(cell), isVersioned(cell));
  }

  static int keyBytes(byte[] cell) {
    return (int) INT.get(cell, lengthsAt(cell));
  }

  static int keyTo(byte[] cell) {
    return keyFrom(cell) + keyBytes(cell);
  }

  static int valueBytes(byte[] cell) {
    return hasValue(cell) ? cell.length - keyTo(cell) : NO_VALUE;
  }

  /** A short key is copied, so that a caller who keeps it does not keep a long value alive. */
  static Bytes key(byte[] cell) {
    Bytes key = Bytes.over(cell, keyFrom(cell), keyTo(cell));
    return valueBytes(cell) > RETAINED_BYTES + key.sizeBytes() ? key.copy() : key;
  }

  /** The value, without a copy; the cell must have one. */
  static Bytes value(byte[] cell) {
    return Bytes.over(cell, keyTo(cell), cell.length);
  }

  static Change change(byte[] cell) {
    return hasValue(cell)
        ? new Change.Put(key(cell), value(cell), version(cell))
        : new Change.Delete(key(cell), version(cell));
  }
}
