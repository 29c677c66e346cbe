package org.ackmark.wal.store;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * An immutable byte string, used for keys and values. Byte strings are ordered lexicographically by
 * unsigned byte value, so a string sorts before any longer string that starts with it. Thread-safe.
 */
public final class Bytes implements Comparable<Bytes> {
  /** The empty byte string. */
  public static final Bytes EMPTY = new Bytes(new byte[0]);

  private static final int SHOWN_BYTES = 32;

  // The bytes are array[from, to). The array is never written again, and stays in this package.
  final byte[] array;
  final int from;
  final int to;

  private Bytes(byte[] array) {
    this(array, 0, array.length);
  }

  private Bytes(byte[] array, int from, int to) {
    this.array = array;
    this.from = from;
    this.to = to;
  }

  /** Returns a part of an array that never changes, without a copy. */
  static Bytes over(byte[] array, int from, int to) {
    return new Bytes(array, from, to);
  }

  /** Returns a copy of {@code array}. */
  public static Bytes of(byte... array) {
    return new Bytes(array.clone());
  }

  /** Returns a copy of the remaining bytes of {@code buffer}; its position does not change. */
  public static Bytes of(ByteBuffer buffer) {
    byte[] copy = new byte[buffer.remaining()];
    buffer.get(buffer.position(), copy);
    return new Bytes(copy);
  }

  /** Returns {@code text} in UTF-8. */
  public static Bytes utf8(String text) {
    return new Bytes(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The number of bytes. */
  public int sizeBytes() {
    return to - from;
  }

  /** Returns a copy of the bytes. */
  public byte[] toArray() {
    return Arrays.copyOfRange(array, from, to);
  }

  /** Returns a read-only view without copying. */
  public ByteBuffer toBuffer() {
    return ByteBuffer.wrap(array).slice(from, to - from).asReadOnlyBuffer();
  }

  /** Decodes the bytes as UTF-8; malformed bytes are replaced. */
  public String toUtf8() {
    return new String(array, from, to - from, StandardCharsets.UTF_8);
  }

  void copyTo(byte[] target, int offset) {
    System.arraycopy(array, from, target, offset, to - from);
  }

  /** Returns the same bytes in an array of their own. */
  Bytes copy() {
    return new Bytes(toArray());
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(array, from, to, other.array, other.from, other.to);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes bytes
        && Arrays.equals(array, from, to, bytes.array, bytes.from, bytes.to);
  }

  @Override
  public int hashCode() {
    int hash = 1;
    for (int i = from; i < to; i++) {
      hash = 31 * hash + array[i];
    }
    return hash;
  }

  /** The first bytes in hexadecimal, for messages. */
  @Override
  public String toString() {
    HexFormat hex = HexFormat.of();
    return sizeBytes() <= SHOWN_BYTES
        ? hex.formatHex(array, from, to)
        : hex.formatHex(array, from, from + SHOWN_BYTES) + "…(" + sizeBytes() + " bytes)";
  }
}
