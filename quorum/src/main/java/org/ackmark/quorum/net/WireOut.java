package org.ackmark.quorum.net;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes the fields of a network message in big-endian order. In counting mode it only adds up
 * their sizes, so the same code can compute a message's length and write the message. Not
 * thread-safe.
 */
public final class WireOut {
  private final ByteBuffer buffer; // null to count
  private int bytes;

  private WireOut(ByteBuffer buffer) {
    this.buffer = buffer;
  }

  /** Creates a writer that only counts bytes. */
  public static WireOut counting() {
    return new WireOut(null);
  }

  /** Creates a writer from the buffer's position on; the buffer must have enough space. */
  public static WireOut to(ByteBuffer buffer) {
    return new WireOut(buffer);
  }

  /** The number of bytes written or counted. */
  public int bytes() {
    return bytes;
  }

  /** Writes one byte. */
  public void u8(int value) {
    bytes = Math.addExact(bytes, Byte.BYTES);
    if (buffer != null) {
      buffer.put((byte) value);
    }
  }

  /** Writes a four-byte integer. */
  public void i32(int value) {
    bytes = Math.addExact(bytes, Integer.BYTES);
    if (buffer != null) {
      buffer.putInt(value);
    }
  }

  /** Writes an eight-byte integer. */
  public void i64(long value) {
    bytes = Math.addExact(bytes, Long.BYTES);
    if (buffer != null) {
      buffer.putLong(value);
    }
  }

  /** Writes a length and the remaining bytes of {@code value}, whose position does not change. */
  public void sized(ByteBuffer value) {
    i32(value.remaining());
    bytes = Math.addExact(bytes, value.remaining());
    if (buffer != null) {
      buffer.put(buffer.position(), value, value.position(), value.remaining());
      buffer.position(buffer.position() + value.remaining());
    }
  }

  /** Writes a length and the bytes. */
  public void sized(byte[] value) {
    sized(ByteBuffer.wrap(value));
  }

  /** Writes a length and the text in UTF-8. */
  public void text(String value) {
    sized(value.getBytes(StandardCharsets.UTF_8));
  }
}
