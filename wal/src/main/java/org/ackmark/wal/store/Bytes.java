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

  private final byte[] array; // never written after construction, never handed out

  private Bytes(byte[] array) {
    this.array = array;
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
    return array.length;
  }

  /** Returns a copy of the bytes. */
  public byte[] toArray() {
    return array.clone();
  }

  /** Returns a read-only view without copying. */
  public ByteBuffer toBuffer() {
    return ByteBuffer.wrap(array).asReadOnlyBuffer();
  }

  /** Decodes the bytes as UTF-8; malformed bytes are replaced. */
  public String toUtf8() {
    return new String(array, StandardCharsets.UTF_8);
  }

  void putInto(ByteBuffer target) {
    target.put(array);
  }

  static Bytes take(ByteBuffer source, int sizeBytes) {
    byte[] array = new byte[sizeBytes];
    source.get(array);
    return new Bytes(array);
  }

  @Override
  public int compareTo(Bytes other) {
    return Arrays.compareUnsigned(array, other.array);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Bytes bytes && Arrays.equals(array, bytes.array);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(array);
  }

  /** The first bytes in hexadecimal, for messages. */
  @Override
  public String toString() {
    HexFormat hex = HexFormat.of();
    return array.length <= SHOWN_BYTES
        ? hex.formatHex(array)
        : hex.formatHex(array, 0, SHOWN_BYTES) + "…(" + array.length + " bytes)";
  }
}
