package org.ackmark.quorum.net;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/**
 * Decodes the message fields written by {@link WireOut}. The input comes from another node, so each
 * length is validated against the remaining bytes before memory is allocated. Not thread-safe.
 */
public final class WireIn {
  private final ByteBuffer buffer;

  /** Creates a reader from the buffer's position to its limit; big-endian. */
  public WireIn(ByteBuffer buffer) {
    this.buffer = buffer;
  }

  /** Reads one byte as a number from 0 to 255. */
  public int u8() throws BadMessageException {
    require(Byte.BYTES);
    return buffer.get() & 0xff;
  }

  /** Reads a four-byte integer. */
  public int i32() throws BadMessageException {
    require(Integer.BYTES);
    return buffer.getInt();
  }

  /** Reads an eight-byte integer. */
  public long i64() throws BadMessageException {
    require(Long.BYTES);
    return buffer.getLong();
  }

  /**
   * Reads the number of elements that follow, each of which has at least {@code minBytes} bytes.
   */
  public int count(int minBytes) throws BadMessageException {
    int count = i32();
    if (count < 0 || count > buffer.remaining() / minBytes) {
      throw new BadMessageException("count=" + count + " remaining=" + buffer.remaining());
    }
    return count;
  }

  /** Reads a length and that many bytes; returns a copy. */
  public byte[] sized() throws BadMessageException {
    byte[] bytes = new byte[count(1)];
    buffer.get(bytes);
    return bytes;
  }

  /**
   * Reads a length and that many bytes; returns a view, which keeps the whole message in memory.
   */
  public ByteBuffer slice() throws BadMessageException {
    int length = count(1);
    ByteBuffer bytes = buffer.slice(buffer.position(), length);
    buffer.position(buffer.position() + length);
    return bytes;
  }

  /** Reads a length and a text in UTF-8. */
  public String text() throws BadMessageException {
    try {
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(sized())).toString();
    } catch (CharacterCodingException e) {
      throw new BadMessageException("a string in the message is not valid UTF-8");
    }
  }

  /**
   * Checks that no bytes are left.
   *
   * @throws BadMessageException when unread bytes remain
   */
  public void end() throws BadMessageException {
    if (buffer.hasRemaining()) {
      throw new BadMessageException("remaining=" + buffer.remaining() + " after the message");
    }
  }

  private void require(int bytes) throws BadMessageException {
    if (buffer.remaining() < bytes) {
      throw new BadMessageException("remaining=" + buffer.remaining() + " needed=" + bytes);
    }
  }
}
